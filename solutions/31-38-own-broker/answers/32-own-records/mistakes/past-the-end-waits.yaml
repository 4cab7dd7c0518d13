seen: "A Fetch after the end gets an empty result"
task: batches-from
replace: " || offset > endOffset()"
with: ""
message: "silently skip"
