seen: "The result does not name its partition"
task: fetch-one
replace: ".setPartitionIndex(key.partition())"
with: ""
message: "which partition"
