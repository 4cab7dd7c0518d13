seen: "An offset is kept in an int"
task: store-batch
replace: "endOffset() +"
with: "(int) endOffset() +"
message: "already has"
