seen: "The producer is told the batch's last offset"
task: store-batch
replace: "return batch.baseOffset()"
with: "return batch.lastOffset()"
message: "first record"
