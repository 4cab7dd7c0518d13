seen: "only the last batch is remembered"
step: 1
file: ProducerBatches.java
replace: "batches.size() > MAX_BATCHES"
with: "batches.size() > 1"
caughtBy: ProducerBatchesCheck.repeated
message: "fewer than five batches are remembered"
breaks: "It goes on. A producer that makes no mistake can send its next batch, and repeat those without an acknowledgement."
