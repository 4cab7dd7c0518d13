seen: "Entries that the leader has committed aren't compared"
task: make-room
replace: "int index = excerpt.start()"
with: "int index = Math.max(excerpt.start(), excerpt.committed())"
message: "store would leave it there"
