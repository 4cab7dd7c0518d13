seen: "an offset is cast to int, and is negative after two billion records"
step: 1
file: InSyncReplicas.java
replace: "endOffsets.put(follower, fetchOffset);"
with: "endOffsets.put(follower, (long) (int) fetchOffset);"
caughtBy: InSyncReplicasCheck.largeOffsets
message: "cast to int"
breaks: "Nobody waits for an out-of-sync replica. It cannot hold back the high watermark."
