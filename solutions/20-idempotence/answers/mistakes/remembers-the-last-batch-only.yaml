seen: "only the last batch is remembered"
step: 1
file: ProducerBatches.java
replace: "batches.size() > MAX_BATCHES"
with: "batches.size() > 1"
caughtBy: ProducerBatchesCheck.repeated
message: "this is one of the last five"
got: "OUT_OF_ORDER_SEQUENCE_NUMBER"
breaks: "It goes on. A producer that makes no mistake can send its next batch, and repeat those without an acknowledgement."
