seen: "A follower compares only the first entry of an excerpt"
task: make-room
replace: "}\n}"
with: "}\n    break;\n}"
message: "but not at its second"
