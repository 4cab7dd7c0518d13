seen: "A topic with 0 partitions is accepted"
task: validate
replace: "count < 1"
with: "count < 0"
message: "never hold a record"
