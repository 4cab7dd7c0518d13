seen: "An entry without request bytes counts as damaged"
task: intact-entries
replace: "length < 0"
with: "length <= 0"
message: "has no bytes is valid"
