seen: "The base offset that the producer sent is taken to be 0"
task: store-batch
replace: "batch.countOrNull() - 1"
with: "batch.lastOffset()"
message: "Only the broker"
