seen: "a larger number is accepted, because it is new"
step: 1
file: ProducerBatches.java
replace: "return baseSequence == expected ?"
with: "return baseSequence >= expected ?"
caughtBy: ProducerBatchesCheck.next
message: "any larger number is accepted"
breaks: "No gap. The batches of a producer are in the log in the order of their numbers, and none is missing between them."
evidence: |
  The log had a and b, with the numbers 0 and 1. Then d came with the number 3, and was accepted. When c arrived, its number 2 was too
  small, and the producer received an error.
