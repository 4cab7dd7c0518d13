seen: "A batch that fits exactly is left out"
task: may-send
replace: "<= maxBytes"
with: "< maxBytes"
message: "fits exactly"
