seen: "A Fetch at a negative offset begins at 0"
task: batches-from
replace: "offset < 0 || "
with: ""
message: "begin at 0"
