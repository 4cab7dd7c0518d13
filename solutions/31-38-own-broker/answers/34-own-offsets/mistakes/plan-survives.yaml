seen: "The old assignments are kept"
task: begin-generation
replace: "member.assignment = new byte[0];"
with: ""
message: "old partitions"
