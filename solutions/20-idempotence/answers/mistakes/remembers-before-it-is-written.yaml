seen: "the batch is remembered as soon as it is accepted"
step: 1
file: ProducerBatches.java
replace: "return next(expectedSequence(), baseSequence);"
with: |
  var answer = next(expectedSequence(), baseSequence);
  if (answer == AppendDecision.ACCEPT) {
      batches.add(new BatchMetadata(baseSequence, lastSequence, 0, 0, -1));
  }
  return answer;
caughtBy: ProducerBatchesCheck.changesNothing
message: "Only appended says that a batch is in the log"
breaks: "Acknowledged means stored. A producer receives offsets only for a batch that is in the log."
