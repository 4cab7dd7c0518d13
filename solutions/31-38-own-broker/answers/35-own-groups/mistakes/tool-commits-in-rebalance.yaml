seen: "A tool may commit while the group rebalances"
task: right-to-commit
replace: "!members.isEmpty()"
with: "!members.isEmpty() && phase == Phase.STABLE"
message: "generation -1"
