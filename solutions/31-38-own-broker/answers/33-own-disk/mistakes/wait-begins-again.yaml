seen: "Each wake-up gives a Fetch its whole time again"
step: 4
file: ReadRequests.java
replace: "state.await(deadlineMs - State.nowMs());"
with: "state.await(deadlineMs - State.nowMs());\n            deadlineMs = State.nowMs() < deadlineMs ? State.nowMs() + asked.maxWaitMs() : deadlineMs;"
caughtBy: WaitingCheck.deadline
message: "does not begin again"
