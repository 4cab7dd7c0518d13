seen: "A Fetch is answered immediately"
step: 4
file: ReadRequests.java
replace: "State.nowMs() + asked.maxWaitMs()"
with: "State.nowMs()"
caughtBy: WaitingCheck.waits
message: "thousands of times"
