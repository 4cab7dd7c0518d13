seen: "The leader always goes back by one entry"
step: 1
file: Replication.java
replace: "Math.min(sent.start() - 1, followerSize)"
with: "sent.start() - 1"
caughtBy: "--rules"
message: "might lack a million entries"
