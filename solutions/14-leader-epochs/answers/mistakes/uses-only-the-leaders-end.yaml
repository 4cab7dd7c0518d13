seen: "KAFKA-6361: the follower truncates to the offset that the leader has sent"
step: 3
file: EpochTruncation.java
replace: "Math.min(leaders.endOffset(), ours.endOf(leaders.epoch(), logEndOffset).endOffset())"
with: "leaders.endOffset()"
caughtBy: NewEndCheck.ownEpochEndsEarlier
message: "epoch 1 ends earlier in your log"
breaks: "The search ends. After a few requests, the follower's log is a prefix of the leader's, and the follower starts receiving new records."
evidence: |
  At the end, broker 3 is connected, but it does not get h1 and i1, and it is not in sync. It has j2 of epoch 2. The leader
  answers that epoch 1 ends at 7. The log of broker 3 is shorter than that, so it removes nothing, and asks the same again.
