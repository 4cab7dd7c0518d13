seen: "A new producer may begin with any number"
task: require-next
replace: "last == null ? 0"
with: "last == null ? batch.baseSequence()"
message: "first records are missing"
