seen: "The phase changes without enter"
task: rebalance
replace: "enter(Phase.SYNCING)"
with: "phase = Phase.SYNCING"
message: "sleep on"
