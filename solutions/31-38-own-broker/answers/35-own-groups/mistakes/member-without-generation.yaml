seen: "A member may commit with generation -1"
task: right-to-commit
replace: "requireGeneration(memberGeneration);"
with: "requireGeneration(memberGeneration < 0 ? generation : memberGeneration);"
message: "under which plan she has read"
