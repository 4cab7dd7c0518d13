seen: "The Fetch waits until it has enough, however long that takes"
task: fetch-waits
replace: "&& State.nowMs() < deadlineMs"
with: ""
message: "beyond the consumer's"
