seen: "The leader always goes back by one entry"
task: on-refused
replace: "Math.min(sent.start() - 1, followerSize)"
with: "sent.start() - 1"
message: "might lack a million entries"
