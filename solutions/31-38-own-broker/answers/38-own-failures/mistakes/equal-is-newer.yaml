seen: "A voter refuses a candidate with an equal journal"
task: is-newer
replace: "size() > otherEnd.start()"
with: "size() >= otherEnd.start()"
message: "could elect nobody"
