seen: "A follower says YES without waiting for its disk"
task: store
replace: "journal.force();"
with: ""
message: "only in the page cache"
