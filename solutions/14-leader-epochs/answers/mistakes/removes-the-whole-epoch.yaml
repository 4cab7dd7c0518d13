seen: "the follower removes the last epoch that both logs have, and copies it again"
step: 3
file: EpochTruncation.java
replace: "ours.endOf(leaders.epoch(), logEndOffset).endOffset()"
with: "ours.endOf(leaders.epoch() - 1, logEndOffset).endOffset()"
caughtBy: NewEndCheck.leaderEndsEarlier
message: "the leader has only 0 to 99 of it"
breaks: "Nothing is removed needlessly. A follower keeps every record that its leader also has."
