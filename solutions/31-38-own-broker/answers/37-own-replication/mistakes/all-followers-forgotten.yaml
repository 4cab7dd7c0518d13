seen: "One refusal makes the leader forget every follower's progress"
task: on-refused
replace: "matching.remove(follower)"
with: "matching.clear()"
message: "says nothing about them"
