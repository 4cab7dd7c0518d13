seen: "A Fetch at the end offset is refused"
task: batches-from
replace: "offset > endOffset()"
with: "offset >= endOffset()"
message: "read everything"
