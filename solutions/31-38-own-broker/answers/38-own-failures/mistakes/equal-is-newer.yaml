seen: "A voter refuses a candidate with an equal journal"
step: 2
file: Replication.java
replace: "size() > otherEnd.start()"
with: "size() >= otherEnd.start()"
caughtBy: "--rules"
message: "could elect nobody"
