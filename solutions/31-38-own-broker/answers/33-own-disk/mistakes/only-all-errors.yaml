seen: "An error waits unless all partitions have one"
task: is-enough
replace: "partitions.stream().anyMatch(each"
with: "partitions.stream().allMatch(each"
message: "other partitions are fine"
