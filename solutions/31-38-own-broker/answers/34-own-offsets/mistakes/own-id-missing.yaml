seen: "A member is not told its id"
task: begin-generation
replace: ".setMemberId(member.id)"
with: ""
message: "later requests"
