seen: "A follower looks only for a gap"
task: fits
replace: " && journal.termAt(start - 1) == excerpt.termBefore()"
with: ""
message: "was written in term 2"
