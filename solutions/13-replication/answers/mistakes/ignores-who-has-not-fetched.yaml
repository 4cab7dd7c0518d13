seen: "a follower that has not fetched yet is left out of the minimum"
step: 1
file: InSyncReplicas.java
replace: |2
          var shortest = leaderEndOffset;
          for (var replicas : List.of(isr, proposed)) {
              for (var replica : replicas) {
                  shortest = Math.min(shortest, endOffsets.getOrDefault(replica, 0L));
              }
          }
          return shortest;
with: |2
          return List.of(isr, proposed).stream().flatMap(Set::stream)
                  .filter(replica -> replica != leader || isr.size() == 1).filter(endOffsets::containsKey)
                  .mapToLong(endOffsets::get).min().orElse(0);
caughtBy: InSyncReplicasCheck.notFetchedYet
message: "does not hold up the high watermark"
breaks: "Committed means everywhere. Each in-sync replica has all records before the high watermark."
