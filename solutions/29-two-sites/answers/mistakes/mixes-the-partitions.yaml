seen: "the syncs of all partitions are used"
step: 2
file: Failover.java
replace: ".filter(sync -> sync.partition() == partition.partition())"
with: ""
caughtBy: FailoverCheck.randomHistories
message: "paste them into"
breaks: "No gaps. A consumer that switches sites never skips a reading."
