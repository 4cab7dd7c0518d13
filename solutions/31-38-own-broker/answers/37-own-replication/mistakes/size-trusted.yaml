seen: "The leader always continues at the end of the follower's journal"
step: 1
file: Replication.java
replace: "Math.min(sent.start() - 1, followerSize)"
with: "followerSize"
caughtBy: "--rules"
message: "must lead to an earlier start"
