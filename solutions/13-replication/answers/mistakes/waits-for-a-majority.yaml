seen: "the second shortest log decides, as with a majority"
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
                  .mapToLong(replica -> endOffsets.getOrDefault(replica, 0L))
                  .sorted().skip((isr.size() - 1) / 2).findFirst().orElseThrow();
caughtBy: InSyncReplicasCheck.shortest
message: "does not wait for the slowest"
breaks: "Committed means everywhere. Each in-sync replica has all records before the high watermark."
evidence: |
  Broker 3 is cut off, and still in sync. It does not have d, but the high watermarks of the others are after d.
