seen: "A commit with generation -1 is never accepted"
task: right-to-commit
replace: "memberGeneration >= 0 || !members.isEmpty()"
with: "true"
message: "rewind"
