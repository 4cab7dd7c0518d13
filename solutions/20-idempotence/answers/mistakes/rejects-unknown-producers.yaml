seen: "KAFKA-7190: a producer whose old batches were deleted gets an error"
step: 2
file: ProducerState.java
replace: "return known == null ? AppendDecision.ACCEPT : known.admit(batch);"
with: "return (known == null ? new ProducerEntry(batch.producerId()) : known).admit(batch);"
caughtBy: ProducerStateCheck.unknownProducer
message: "a new entry is asked"
breaks: "Progress. A well-behaved producer can send its next batch and retry any unacknowledged ones."
