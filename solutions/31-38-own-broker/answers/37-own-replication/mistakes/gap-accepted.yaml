seen: "A follower compares its last entry if it lacks the one before the excerpt"
task: fits
replace: "start <= size() && journal.termAt(start - 1)"
with: "journal.termAt(Math.min(start, size()) - 1)"
message: "would leave a gap"
