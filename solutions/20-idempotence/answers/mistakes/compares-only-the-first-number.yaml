seen: "the last number of the batch is not compared"
step: 1
file: ProducerBatches.java
replace: "batch.baseSequence() == baseSequence && batch.lastSequence() == lastSequence"
with: "batch.baseSequence() == baseSequence"
caughtBy: ProducerBatchesCheck.otherEnd
message: "only the first number of a batch is compared"
breaks: "Acknowledged means stored. A producer receives offsets only for a batch that is in the log."
