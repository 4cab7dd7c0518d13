seen: "the leader checks only whether it has the follower's epoch"
step: 2
file: EpochComparison.java
replace: "end.epoch() == lastEpoch && end.endOffset() >= fetchOffset"
with: "end.epoch() == lastEpoch"
caughtBy: DivergingCheck.tooLong
message: "but not the offsets"
breaks: "A copy is a copy. Two logs never have different records at the same offset below their high watermarks."
evidence: |
  Broker 1 wrote c0 and d0 while it was cut off, and nobody else got them. When it came back, it kept them, and continued with
  the leader's records after them. Its epoch 0 was known to the leader, but it had more records of it.
