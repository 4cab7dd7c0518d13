seen: "A topic's name may not have a dot"
task: validate
replace: "0-9._-"
with: "0-9_-"
message: "Nothing is wrong"
