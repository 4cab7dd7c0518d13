seen: "A change is carried out twice"
task: commit-entry
replace: "journal.force();"
with: "journal.force(); entry.applyTo(state);"
message: "Only a second attempt"
