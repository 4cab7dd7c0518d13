seen: "a follower that has not fetched yet is left out of the minimum"
step: 1
file: InSyncReplicas.java
replace: ".mapToLong(replica -> endOffsets.getOrDefault(replica, 0L)).min().orElseThrow();"
with: ".filter(replica -> replica != leader || isr.size() == 1).filter(endOffsets::containsKey).mapToLong(endOffsets::get).min().orElse(0);"
caughtBy: InSyncReplicasCheck.notFetchedYet
message: "does not hold up the high watermark"
breaks: "Committed means everywhere. Each in-sync replica has all records before the high watermark."
