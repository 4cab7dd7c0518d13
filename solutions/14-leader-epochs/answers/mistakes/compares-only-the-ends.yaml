seen: "the leader checks only whether its log is long enough"
step: 2
file: EpochComparison.java
replace: "end.epoch() == lastEpoch && end.endOffset() >= fetchOffset"
with: "end.endOffset() >= fetchOffset"
caughtBy: DivergingCheck.unknownEpoch
message: "but not the epoch that was found"
breaks: "A copy is a copy. Two logs never have different records at the same offset below their high watermarks."
evidence: |
  Broker 3 wrote j2 in epoch 2, while broker 2 had h1 at this offset. Later, broker 3 still has j2 there. The leader's epoch 1 was
  longer than the log of broker 3, so it took this log for a part of its own.
