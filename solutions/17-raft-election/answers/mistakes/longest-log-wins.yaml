seen: "only the lengths of the logs are compared"
step: 2
file: OffsetAndEpoch.java
replace: "epoch != other.epoch ? Integer.compare(epoch, other.epoch) : Long.compare(offset, other.offset)"
with: "Long.compare(offset, other.offset)"
caughtBy: LogEndCheck.newer
message: "the offsets decide"
breaks: "Nothing is lost. A broker votes only for a candidate whose log is at least as complete as its own."
evidence: |
  The election itself is correct. But broker 3 votes for a log whose last record is from epoch 2, although its own log has records of epoch 3.
