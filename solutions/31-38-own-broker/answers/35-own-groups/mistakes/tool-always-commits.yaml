seen: "A commit with generation -1 is always accepted"
task: right-to-commit
replace: "memberGeneration >= 0 || !members.isEmpty()"
with: "memberGeneration >= 0"
message: "silently undo"
