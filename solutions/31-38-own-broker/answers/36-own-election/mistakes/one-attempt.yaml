seen: "A candidate never tries again"
task: check-timer
replace: "role != Role.LEADER"
with: "role == Role.FOLLOWER"
message: "none tries again"
