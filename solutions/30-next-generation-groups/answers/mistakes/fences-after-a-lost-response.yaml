seen: "only the current epoch is accepted, as with generations"
step: 2
file: HeartbeatFencing.java
replace: "epoch == current.epoch() || missedOneResponse"
with: "epoch == current.epoch()"
caughtBy: HeartbeatFencingCheck.lost
message: "was lost"
breaks: "A lost response does no harm. A member that has only missed its last response is not fenced."
evidence: |
  a repeats its heartbeat after the lost response, and gets FENCED_MEMBER_EPOCH.
