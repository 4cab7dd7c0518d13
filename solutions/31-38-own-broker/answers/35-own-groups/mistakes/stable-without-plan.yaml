seen: "The group is stable before it has a plan"
task: rebalance
replace: "enter(Phase.SYNCING)"
with: "enter(Phase.STABLE)"
message: "leader's plan"
