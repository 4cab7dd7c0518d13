seen: "Each member is told that it leads"
task: begin-generation
replace: "setLeader(leader().id)"
with: "setLeader(member.id)"
message: "takes the plan only"
