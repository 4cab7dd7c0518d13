seen: "A former leader votes as if it still had the entry of its term"
task: is-newer
replace: "journal.termAt(size() - 1)"
with: "Math.max(term, journal.termAt(size() - 1))"
message: "replaced that term's entry"
