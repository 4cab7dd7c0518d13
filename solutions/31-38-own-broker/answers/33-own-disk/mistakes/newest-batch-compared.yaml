seen: "A batch is compared only with the newest one"
step: 3
file: Sequences.java
replace: "fromSameProducer(batch).stream()"
with: "Optional.ofNullable(fromSameProducer(batch).peekLast()).stream()"
caughtBy: RetryCheck.repeats
message: "last five batches"
