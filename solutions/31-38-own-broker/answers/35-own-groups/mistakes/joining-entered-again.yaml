seen: "Each JoinGroup begins the phase again"
task: rebalance
replace: "phase != Phase.JOINING"
with: "true"
message: "restart the clock"
