seen: "a batch is kept if it begins at the new end of the log"
step: 3
file: ProducerEntry.java
replace: "batch.endOffset() <= newEndOffset"
with: "batch.baseOffset() <= newEndOffset"
caughtBy: RemovedBatchesCheck.removed
message: "its readings are lost"
breaks: "Acknowledged means stored. A producer receives offsets only for a batch that is in the log."
evidence: |
  d was removed from the log. When the producer sent it again, the broker answered with the offset that d had before. The producer thinks
  that d is stored, but the log ends with c.
