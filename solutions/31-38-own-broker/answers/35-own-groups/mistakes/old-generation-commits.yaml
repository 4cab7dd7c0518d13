seen: "A commit is not compared with the generation"
task: right-to-commit
replace: "requireGeneration(memberGeneration);"
with: ""
message: "other partitions by now"
