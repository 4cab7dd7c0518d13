seen: "The leader does not count its own copy"
task: on-accepted
replace: "1 + matching"
with: "matching"
message: "Nodes 1 and 2 have two entries"
