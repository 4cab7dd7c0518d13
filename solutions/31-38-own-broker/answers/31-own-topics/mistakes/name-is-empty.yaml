seen: "A topic's name may be empty"
task: validate
replace: "{1,249}"
with: "{0,249}"
message: "needs a name"
