seen: "A YES commits entries that were appended after the excerpt was sent"
step: 1
file: Replication.java
replace: "commitUpTo(sent.end());"
with: "commitUpTo(size());"
caughtBy: "--rules"
message: "Only the leader has the third"
