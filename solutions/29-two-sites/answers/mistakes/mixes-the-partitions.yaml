seen: "the syncs of all partitions are used"
step: 2
file: Failover.java
replace: ".filter(sync -> sync.partition() == partition.partition())"
with: ""
caughtBy: FailoverCheck.randomHistories
message: "paste them into"
breaks: "No gap. A consumer that changes sites skips no reading."
