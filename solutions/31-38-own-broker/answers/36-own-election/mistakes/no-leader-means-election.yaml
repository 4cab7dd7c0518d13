seen: "A node that knows no leader begins an election without waiting"
task: check-timer
replace: "State.nowMs() > deadlineMs"
with: "(leaderId == Cluster.NOBODY || State.nowMs() > deadlineMs)"
message: "needs time to finish"
