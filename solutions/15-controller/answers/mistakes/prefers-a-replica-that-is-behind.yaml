seen: "the first replica leads as soon as it is back"
step: 1
file: PartitionElection.java
replace: " && now.isr().contains(first)"
with: ""
caughtBy: PartitionElectionCheck.firstReplica
message: "although it is not in sync"
breaks: "In sync. Only an in-sync replica becomes the leader, unless the topic allows an unclean election."
