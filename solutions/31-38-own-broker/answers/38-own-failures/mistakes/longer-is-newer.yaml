seen: "A journal is newer if it has the higher term or is longer"
task: is-newer
replace: "lastTerm != otherEnd.termBefore()"
with: "lastTerm > otherEnd.termBefore()"
message: "they were never committed"
