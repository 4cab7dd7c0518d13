seen: "A member that never joins again stays in its group"
task: expire
replace: "(isSilent || isLate)"
with: "isSilent"
message: "wait forever"
