seen: "A change is acknowledged while it is only in the page cache"
task: commit-entry
replace: "journal.force();"
with: ""
message: "wasn't on the disk yet"
