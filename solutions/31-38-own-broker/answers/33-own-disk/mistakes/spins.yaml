seen: "The Fetch reads again and again without waiting"
task: fetch-waits
replace: "state.await(deadlineMs - State.nowMs());"
with: ""
message: "loops without waiting"
