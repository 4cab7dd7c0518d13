seen: "A batch is stored under its base offset"
task: store-batch
replace: "put(batch.lastOffset()"
with: "put(batch.baseOffset()"
message: "keys of byLastOffset"
