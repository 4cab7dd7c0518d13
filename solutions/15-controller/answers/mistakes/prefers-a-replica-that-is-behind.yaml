seen: "the first replica leads as soon as it is back"
step: 1
file: PartitionElection.java
replace: " && now.isr().contains(first)"
with: ""
caughtBy: PartitionElectionCheck.firstReplica
message: "has not caught up yet"
got: "leader 300, isr [0, 200]"
breaks: "In sync. Only an in-sync replica becomes the leader, unless the topic allows an unclean election."
