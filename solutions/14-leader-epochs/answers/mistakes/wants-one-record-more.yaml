seen: "> in place of >=: a follower that has everything is sent back"
step: 2
file: EpochComparison.java
replace: "end.endOffset() >= fetchOffset"
with: "end.endOffset() > fetchOffset"
caughtBy: DivergingCheck.equal
message: "ends exactly where the epoch ends"
breaks: "The search ends. After a few requests, the follower's log is a prefix of the leader's, and the follower starts receiving new records."
