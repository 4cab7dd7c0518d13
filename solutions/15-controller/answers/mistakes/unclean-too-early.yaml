seen: "an unclean election whenever the leader is fenced"
step: 1
file: PartitionElection.java
replace: "clean.leader() == LeaderElection.NOBODY"
with: "!isAvailable.test(now.leader())"
caughtBy: PartitionElectionCheck.onlyIfNeeded
message: "although a clean election finds a leader"
breaks: "In sync. Only an in-sync replica becomes the leader, unless the topic allows an unclean election."
