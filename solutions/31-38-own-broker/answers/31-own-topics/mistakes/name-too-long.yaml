seen: "A topic's name may have any length"
task: validate
replace: "{1,249}"
with: "+"
message: "partition's number"
