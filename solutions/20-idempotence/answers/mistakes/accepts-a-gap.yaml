seen: "a larger number is accepted, because it is new"
step: 1
file: ProducerBatches.java
replace: "return baseSequence == expected ?"
with: "return baseSequence >= expected ?"
caughtBy: ProducerBatchesCheck.next
message: "any larger number is accepted"
breaks: "No gaps. A producer's batches appear in the log in sequence order, with none missing in between."
evidence: |
  The log had a and b, with the numbers 0 and 1. Then d came with the number 3, and was accepted. When c arrived, its number 2 was too
  small, and the producer received an error.
