seen: "A node is ready as soon as it has stored an entry of this term"
task: has-committed
replace: "journal.termAt(committed - 1)"
with: "journal.termAt(size() - 1)"
message: "hasn't even applied"
