seen: "Each batch leaves a gap of one offset"
task: store-batch
replace: " - 1"
with: ""
message: "next free offset"
