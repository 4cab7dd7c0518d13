seen: "withLeader() for every change"
step: 1
file: PartitionElection.java
replace: "now.withIsr(isr)"
with: "now.withLeader(leader, isr)"
caughtBy: PartitionElectionCheck.shrinks
message: "withLeader() begins a new epoch"
breaks: "New leader, new epoch. The leader epoch increases when the leader changes, and only then."
evidence: "The epoch grows when broker 2 is fenced, although broker 1 is still the leader."
