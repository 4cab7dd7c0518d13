seen: "A topic's name may be a path"
task: validate
replace: "0-9._-"
with: "0-9./_-"
message: "another folder"
