seen: "The leader's rebalance timeout applies to every member"
task: expire
replace: "member.request.rebalanceTimeoutMs()"
with: "leader().request.rebalanceTimeoutMs()"
message: "ten minutes between two polls"
