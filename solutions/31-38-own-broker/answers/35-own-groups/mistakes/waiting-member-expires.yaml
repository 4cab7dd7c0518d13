seen: "A member expires while its JoinGroup is held"
task: expire
replace: "!member.isWaiting && "
with: ""
message: "can't send heartbeats"
