seen: "A member that joins before the plan is there begins no rebalance"
step: 1
file: Group.java
replace: "if (phase != Phase.JOINING)"
with: "if (phase == Phase.STABLE)"
caughtBy: RebalanceCheck.third
message: "a plan for two is of no use"
