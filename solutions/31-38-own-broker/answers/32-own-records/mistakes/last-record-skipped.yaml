seen: "A Fetch at a batch's last offset skips that batch"
task: batches-from
replace: "tailMap(offset)"
with: "tailMap(offset, false)"
message: "contains its offset"
