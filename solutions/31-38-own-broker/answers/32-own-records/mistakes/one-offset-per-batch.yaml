seen: "A batch uses up one offset, however many records it has"
task: store-batch
replace: " + batch.countOrNull() - 1"
with: ""
message: "next free offset"
