seen: "A JoinGroup also counts for the next rebalance"
task: rebalance
replace: "members.values().forEach(each -> each.hasRejoined = false);"
with: ""
message: "may still be reading"
