seen: "an offset is cast to int, and is negative after two billion records"
step: 1
file: InSyncReplicas.java
replace: "endOffsets.put(follower, fetchOffset);"
with: "endOffsets.put(follower, (long) (int) fetchOffset);"
caughtBy: InSyncReplicasCheck.largeOffsets
message: "cast to int"
breaks: "Nobody waits for a slow follower. A replica that is not in sync cannot hold back the high watermark."
