seen: "A JoinGroup does not raise the generation"
task: begin-generation
replace: "generation++;"
with: ""
message: "old plan from the new one"
