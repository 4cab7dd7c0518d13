seen: "A member expires while its JoinGroup is held"
task: expire
replace: "!member.isWaiting && "
with: ""
message: "heartbeats can't reach you"
