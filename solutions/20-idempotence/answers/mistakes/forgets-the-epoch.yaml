seen: "the numbers of a new epoch are compared with those of the old one"
step: 1
file: ProducerBatches.java
replace: "if (epoch > this.epoch) {"
with: "if (epoch > this.epoch && batches.isEmpty()) {"
caughtBy: ProducerBatchesCheck.newerEpoch
message: "compared with those of another epoch"
breaks: "Acknowledged means stored. A producer receives offsets only for a batch that is in the log."
evidence: |
  Producer 8 sent x with the number 0 in epoch 0, and y with the number 0 in epoch 1. The broker took y for a repetition of x, and
  answered with the offset of x. The producer thinks that y is stored, but it is not in the log.
