seen: "An excerpt fits if the leader has committed up to its start"
task: fits
replace: "journal.termAt(start - 1) == excerpt.termBefore()"
with: "(start <= excerpt.committed() || journal.termAt(start - 1) == excerpt.termBefore())"
message: "aren't equal before this start"
