seen: "A Fetch gets all batches"
task: batches-from
replace: ".tailMap(offset)"
with: ""
message: "has finished"
