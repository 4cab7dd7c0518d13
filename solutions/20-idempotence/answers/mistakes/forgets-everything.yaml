seen: "all batches of the producer are forgotten when one is removed"
step: 3
file: ProducerEntry.java
replace: "batch.endOffset() <= newEndOffset"
with: "batch.endOffset() < 0"
caughtBy: RemovedBatchesCheck.kept
message: "The log still has the batches at 100 and 110"
breaks: "Once. A producer's batch never appears in the log twice."
evidence: |
  Only d was removed, but the broker forgot all batches of producer 7. So it accepted c again, and the log has c twice.
