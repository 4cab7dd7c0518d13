seen: "The Fetch looks for records every millisecond"
task: fetch-waits
replace: "state.await(deadlineMs - State.nowMs());"
with: "state.await(1);"
message: "1 ms at a time"
