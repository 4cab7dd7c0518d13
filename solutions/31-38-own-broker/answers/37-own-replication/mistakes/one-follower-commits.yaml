seen: "One YES commits an entry, however many nodes there are"
task: on-accepted
replace: "copies > voters / 2"
with: "copies > 1"
message: "which is no majority"
