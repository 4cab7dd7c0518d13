seen: "batches that the broker itself writes are checked, too"
step: 2
file: ProducerState.java
replace: "origin != AppendOrigin.CLIENT || !batch.isIdempotent()"
with: "!batch.isIdempotent()"
caughtBy: ProducerStateCheck.notChecked
message: "whose origin is not CLIENT"
breaks: "It goes on. A producer that makes no mistake can send its next batch, and repeat those without an acknowledgement."
