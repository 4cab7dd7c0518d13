seen: "the end of the leader's own log is never stored, so it is 0"
step: 1
file: InSyncReplicas.java
replace: "        endOffsets.put(leader, leaderEndOffset);\n"
with: ""
caughtBy: InSyncReplicasCheck.shortest
message: "The leader sends no Fetch"
breaks: "Nobody waits for an out-of-sync replica. It cannot hold back the high watermark."
