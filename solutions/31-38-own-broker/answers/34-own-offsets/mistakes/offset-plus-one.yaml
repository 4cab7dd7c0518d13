seen: "OffsetFetch adds 1 to the committed offset"
task: fetch-one
replace: "(offset.committedOffset())"
with: "(offset.committedOffset() + 1)"
message: "read next"
