seen: "the first replica that is available"
step: 1
file: PartitionElection.java
replace: "candidates::contains"
with: "isAvailable"
caughtBy: PartitionElectionCheck.replaces
message: "among all available replicas"
breaks: "In sync. Only an in-sync replica becomes the leader, unless the topic allows an unclean election."
evidence: "Broker 2 becomes the leader although it is not in the isr, and its log lacks a."
