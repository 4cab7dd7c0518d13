seen: "the next number is taken from the oldest batch"
step: 1
file: ProducerBatches.java
replace: "batches.get(batches.size() - 1).lastSequence()"
with: "batches.get(0).lastSequence()"
caughtBy: ProducerBatchesCheck.next
message: "so 15 comes next"
breaks: "No gaps. A producer's batches appear in the log in sequence order, with none missing in between."
