seen: "An empty group begins a generation"
task: rebalance
replace: "!members.isEmpty() && "
with: ""
message: "Anna leaves"
