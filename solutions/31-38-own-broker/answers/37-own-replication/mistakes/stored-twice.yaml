seen: "A follower appends entries that it already has"
task: store
replace: "int index = size()"
with: "int index = excerpt.start()"
message: "This message is late"
