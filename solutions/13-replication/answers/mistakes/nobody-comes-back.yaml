seen: "propose only removes replicas"
step: 1
file: InSyncReplicas.java
replace: "if (endOffset >= highWatermark) {"
with: "if (endOffset >= highWatermark && isr.contains(replica)) {"
caughtBy: InSyncReplicasCheck.joins
message: "it might never"
breaks: "A follower can come back. Once it has all committed records, it rejoins the in-sync replicas."
evidence: |
  Broker 3 is connected again, and has copied everything. But it is not in sync, however long you wait.
