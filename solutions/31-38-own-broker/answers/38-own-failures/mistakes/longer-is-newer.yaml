seen: "A journal is newer if it has the higher term or is longer"
step: 2
file: Replication.java
replace: "lastTerm != otherEnd.termBefore()"
with: "lastTerm > otherEnd.termBefore()"
caughtBy: "--rules"
message: "they were never committed"
