seen: "KAFKA-7190: a producer whose old batches were deleted gets an error"
step: 2
file: ProducerState.java
replace: "return known == null ? AppendDecision.ACCEPT : known.admit(batch);"
with: "return (known == null ? new ProducerEntry(batch.producerId()) : known).admit(batch);"
caughtBy: ProducerStateCheck.unknownProducer
message: "a new entry is asked"
breaks: "It goes on. A producer that makes no mistake can send its next batch, and repeat those without an acknowledgement."
