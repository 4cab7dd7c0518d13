seen: "A change is made only in memory"
task: commit-entry
replace: "journal.append(entry);"
with: ""
message: "only what it finds in the journal"
