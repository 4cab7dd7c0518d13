seen: "A batch after a missing one is stored"
task: require-next
replace: "batch.baseSequence() != next"
with: "(last == null ? batch.baseSequence() != 0 : batch.baseSequence() < next)"
message: "is missing"
