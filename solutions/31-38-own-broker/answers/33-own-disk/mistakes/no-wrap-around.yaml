seen: "The next sequence number overflows"
task: require-next
replace: "DefaultRecordBatch.incrementSequence(last.lastSequence(), 1)"
with: "last.lastSequence() + 1"
message: "continues at 0"
