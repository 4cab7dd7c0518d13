seen: "A follower keeps a conflicting entry with a higher term"
task: make-room
replace: "!="
with: "<"
message: "even against one with a higher term"
