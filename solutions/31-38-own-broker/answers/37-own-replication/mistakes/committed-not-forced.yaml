seen: "Entries that the leader has committed aren't forced"
task: store
replace: "!excerpt.entries().isEmpty()"
with: "!excerpt.entries().isEmpty() && excerpt.committed() < excerpt.end()"
message: "only in the page cache"
