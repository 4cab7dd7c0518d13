seen: "Each wait gets the whole maxWaitMs"
task: fetch-waits
replace: "state.await(deadlineMs - State.nowMs());"
with: "state.await(asked.maxWaitMs());"
message: "counts from the arrival"
