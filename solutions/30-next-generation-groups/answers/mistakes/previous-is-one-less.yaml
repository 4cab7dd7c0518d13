seen: "the previous epoch is computed as the current one minus one"
step: 2
file: HeartbeatFencing.java
replace: "epoch == previousEpoch"
with: "epoch == current.epoch() - 1"
caughtBy: HeartbeatFencingCheck.lost
message: "Epochs skip numbers"
breaks: "A lost response does no harm. A member that has only missed its last response is not fenced."
