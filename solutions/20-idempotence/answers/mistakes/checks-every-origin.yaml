seen: "batches that the broker itself writes are checked, too"
step: 2
file: ProducerState.java
replace: "origin != AppendOrigin.CLIENT || !batch.isIdempotent()"
with: "!batch.isIdempotent()"
caughtBy: ProducerStateCheck.notChecked
message: "whose origin is not CLIENT"
breaks: "Progress. A well-behaved producer can send its next batch and retry any unacknowledged ones."
