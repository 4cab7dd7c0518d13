seen: "> in place of >=: a follower that has everything is sent back"
step: 2
file: EpochComparison.java
replace: "end.endOffset() >= fetchOffset"
with: "end.endOffset() > fetchOffset"
caughtBy: DivergingCheck.hasEverything
message: "It waits for the next one"
got: "Optional[EpochEnd[epoch=3, endOffset=131]]"
breaks: "The search ends. After a few requests, the follower's log is a part of the leader's, and it gets new records."
