seen: "A group without members accepts any commit"
task: right-to-commit
replace: "memberGeneration >= 0 || !members.isEmpty()"
with: "!members.isEmpty()"
message: "Anna's last commit"
