seen: "An empty partition accepts any offset"
task: batches-from
replace: "offset > endOffset()"
with: "offset > endOffset() && endOffset() > 0"
message: "can be at that offset"
