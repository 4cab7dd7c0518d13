seen: "Every heartbeat waits for the disk"
task: store
replace: "!excerpt.entries().isEmpty()"
with: "true"
message: "nothing to store"
