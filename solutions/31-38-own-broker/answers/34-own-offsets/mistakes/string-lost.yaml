seen: "The commit's string is not returned"
task: fetch-one
replace: "result.setMetadata(offset.committedMetadata());"
with: ""
message: "notes"
