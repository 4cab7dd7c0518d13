seen: "A commit is refused during a rebalance"
task: right-to-commit
replace: "requireGeneration(memberGeneration);"
with: "requireGeneration(phase == Phase.JOINING ? -1 : memberGeneration);"
message: "still owns"
