seen: "A topic may have any number of partitions"
task: validate
replace: " || count > MAX_PARTITIONS"
with: ""
message: "fill the heap"
