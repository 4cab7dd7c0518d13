seen: "Any record ends the wait"
task: is-enough
replace: ">= minBytes"
with: "> 0"
message: "prefers to wait"
