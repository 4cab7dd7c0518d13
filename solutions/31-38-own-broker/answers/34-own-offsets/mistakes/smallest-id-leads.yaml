seen: "The member with the smallest id is told to lead"
task: begin-generation
replace: "setLeader(leader().id)"
with: "setLeader(java.util.Collections.min(members.keySet()))"
message: "The oldest member leads"
