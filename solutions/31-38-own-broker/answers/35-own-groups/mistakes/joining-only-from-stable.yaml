seen: "A member that joins before the plan is there begins no rebalance"
task: rebalance
replace: "phase != Phase.JOINING"
with: "phase == Phase.STABLE"
message: "coming plan"
