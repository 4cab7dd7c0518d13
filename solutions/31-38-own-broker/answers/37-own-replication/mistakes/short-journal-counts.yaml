seen: "Every follower that has answered counts as a copy"
task: on-accepted
replace: "count >= sent.end()"
with: "count >= 0"
message: "which is no majority"
