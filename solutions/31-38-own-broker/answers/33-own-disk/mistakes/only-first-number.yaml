seen: "Only the first sequence number is compared"
task: original
replace: "each.lastSequence() == batch.lastSequence()"
with: "true"
message: "a record that you haven't stored"
