seen: "An election is held in the old term"
task: check-timer
replace: "term + 1"
with: "term"
message: "Term 4 has had its leader"
