seen: "A node is ready as soon as it has stored an entry of this term"
step: 1
file: Replication.java
replace: "journal.termAt(committed - 1)"
with: "journal.termAt(size() - 1)"
caughtBy: "--rules"
message: "hasn't even applied"
