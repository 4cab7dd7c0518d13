seen: "2147483647 + 1 is a negative int"
step: 1
file: ProducerBatches.java
replace: "return last == Integer.MAX_VALUE ? 0 : last + 1;"
with: "return last + 1;"
caughtBy: ProducerBatchesCheck.wrap
message: "is a negative int"
breaks: "Progress. A well-behaved producer can send its next batch and retry any unacknowledged ones."
