seen: "A generation begins with the first JoinGroup"
task: rebalance
replace: "allMatch"
with: "anyMatch"
message: "may still be reading"
