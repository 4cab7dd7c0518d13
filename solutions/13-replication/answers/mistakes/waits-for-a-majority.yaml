seen: "the second shortest log decides, as with a majority"
step: 1
file: InSyncReplicas.java
replace: ".min().orElseThrow();"
with: ".sorted().skip((isr.size() - 1) / 2).findFirst().orElseThrow();"
caughtBy: InSyncReplicasCheck.shortest
message: "does not wait for the slowest"
breaks: "Committed means everywhere. Each in-sync replica has all records before the high watermark."
evidence: |
  Broker 3 is cut off, and still in sync. It does not have d, but the high watermarks of the others are after d.
