seen: "The leader always continues at the end of the follower's journal"
task: on-refused
replace: "Math.min(sent.start() - 1, followerSize)"
with: "followerSize"
message: "must lead to an earlier start"
