seen: "A follower that refuses still counts as a copy"
task: on-refused
replace: "matching.remove(follower);"
with: ""
message: "A refusal confirms nothing"
