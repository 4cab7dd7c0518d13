seen: "A tool may commit if no member's thread has run since the rebalance"
task: right-to-commit
replace: "!members.isEmpty()"
with: "members.values().stream().anyMatch(each -> !each.isWaiting)"
message: "haven't run yet"
