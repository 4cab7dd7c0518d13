seen: "A silent member stays in its group"
task: expire
replace: "(isSilent || isLate)"
with: "isLate"
message: "Nobody reads"
