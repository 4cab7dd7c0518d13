seen: "Copies commit an entry of an earlier term"
step: 1
file: Replication.java
replace: " && journal.termAt(sent.end() - 1) == term"
with: ""
caughtBy: "--rules"
message: "node 3 could still win"
