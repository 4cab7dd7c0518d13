seen: "the minimum of all followers that have ever fetched"
step: 1
file: InSyncReplicas.java
replace: "List.of(isr, proposed)"
with: "List.of(isr, endOffsets.keySet())"
caughtBy: InSyncReplicasCheck.shortest
message: "a follower that is not in sync"
breaks: "Nobody waits for an out-of-sync replica. It cannot hold back the high watermark."
evidence: |
  Ten seconds after broker 3 was cut off, it is no longer in sync. The high watermark still waits for it, and so does the
  producer.
