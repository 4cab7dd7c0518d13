seen: "A candidate always waits equally long"
task: check-timer
replace: "restartTimer();"
with: "deadlineMs = State.nowMs() + TIMEOUT_MS;"
message: "at the same moment"
