seen: "A producer without an id must number its records"
task: require-next
replace: "batch.hasProducerId() && "
with: ""
message: "doesn't number its records"
