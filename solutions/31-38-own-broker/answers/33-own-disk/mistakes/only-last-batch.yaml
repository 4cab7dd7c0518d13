seen: "Only the last batch of a producer is remembered"
step: 3
file: Sequences.java
replace: "REMEMBERED = 5"
with: "REMEMBERED = 1"
caughtBy: RetryCheck.repeats
message: "last five batches"
