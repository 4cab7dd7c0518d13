seen: "Copies commit an entry of an earlier term"
task: on-accepted
replace: " && journal.termAt(sent.end() - 1) == term"
with: ""
message: "node 3 could still win"
