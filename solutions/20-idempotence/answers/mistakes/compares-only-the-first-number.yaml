seen: "the last number of the batch is not compared"
step: 1
file: ProducerBatches.java
replace: "batch.baseSequence() == baseSequence && batch.lastSequence() == lastSequence"
with: "batch.baseSequence() == baseSequence"
caughtBy: ProducerBatchesCheck.otherEnd
message: "A repetition has the same first and last number"
got: "a duplicate, stored at offset 220"
breaks: "Acknowledged means stored. A producer receives offsets only for a batch that is in the log."
