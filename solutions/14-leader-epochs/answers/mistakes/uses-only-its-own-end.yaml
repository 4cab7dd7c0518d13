seen: "the follower keeps all records of an epoch that the leader has, too"
step: 3
file: EpochTruncation.java
replace: "Math.min(leaders.endOffset(), ours.endOf(leaders.epoch(), logEndOffset).endOffset())"
with: "ours.endOf(leaders.epoch(), logEndOffset).endOffset()"
caughtBy: NewEndCheck.leaderEndsEarlier
message: "does not limit the result"
breaks: "The search ends. After a few requests, the follower's log is a prefix of the leader's, and the follower starts receiving new records."
