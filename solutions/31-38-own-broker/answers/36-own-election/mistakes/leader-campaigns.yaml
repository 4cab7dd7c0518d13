seen: "A leader begins an election when its timer runs out"
task: check-timer
replace: "role != Role.LEADER && "
with: ""
message: "Nobody sends a leader heartbeats"
