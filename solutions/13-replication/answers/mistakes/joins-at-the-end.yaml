seen: "a follower must have everything that the leader has, not only what is committed"
step: 1
file: InSyncReplicas.java
replace: "if (endOffset >= highWatermark) {"
with: "if (endOffset >= endOffsets.getOrDefault(leader, 0L)) {"
caughtBy: InSyncReplicasCheck.joins
message: "a later offset than the parameter"
breaks: "A follower can come back. Once it has all committed records, it rejoins the in-sync replicas."
