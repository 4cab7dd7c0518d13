seen: "the end of the leader's own log is never stored, so it is 0"
step: 1
file: InSyncReplicas.java
replace: "        endOffsets.put(leader, leaderEndOffset);\n"
with: ""
caughtBy: InSyncReplicasCheck.shortest
message: "The leader sends no Fetch"
breaks: "Nobody waits for a slow follower. A replica that is not in sync cannot hold back the high watermark."
