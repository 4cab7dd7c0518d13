seen: "the largest offset that a follower has ever requested counts, although it can lose records in a power failure"
step: 1
file: InSyncReplicas.java
replace: "endOffsets.put(follower, fetchOffset);"
with: "endOffsets.merge(follower, fetchOffset, Math::max);"
caughtBy: InSyncReplicasCheck.goesBack
message: "still counts after the second one"
breaks: "Committed means everywhere. Each in-sync replica has all records before the high watermark."
