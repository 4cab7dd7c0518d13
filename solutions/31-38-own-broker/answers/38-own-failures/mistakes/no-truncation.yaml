seen: "A follower keeps entries that its leader does not have"
task: make-room
replace: "journal.truncate(index);"
with: ""
message: "a different entry at index 2"
