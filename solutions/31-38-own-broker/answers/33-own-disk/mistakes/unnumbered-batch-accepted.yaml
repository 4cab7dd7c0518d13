seen: "A batch without a sequence number counts as one without a producer id"
task: require-next
replace: "batch.hasProducerId()"
with: "batch.hasProducerId() && batch.baseSequence() >= 0"
message: "doesn't number its next batch"
