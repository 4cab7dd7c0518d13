seen: "only the last batch is remembered"
step: 1
file: ProducerBatches.java
replace: "batches.size() > MAX_BATCHES"
with: "batches.size() > 1"
caughtBy: ProducerBatchesCheck.repeated
message: "fewer than five batches are remembered"
breaks: "Progress. A well-behaved producer can send its next batch and retry any unacknowledged ones."
