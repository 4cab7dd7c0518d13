seen: "the result is true, although no batch is left"
step: 3
file: ProducerEntry.java
replace: "return !kept.isEmpty();"
with: "return true;"
caughtBy: RemovedBatchesCheck.none
message: "the log may have older ones"
breaks: "Progress. A well-behaved producer can send its next batch and retry any unacknowledged ones."
