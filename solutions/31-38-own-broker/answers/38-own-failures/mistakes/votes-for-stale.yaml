seen: "A vote does not depend on the journal"
step: 2
file: Raft.java
replace: "replication.isNewerThan(message.excerpt())"
with: "message == null"
caughtBy: StaleNodeCheck.behind
message: "refuses its vote"
