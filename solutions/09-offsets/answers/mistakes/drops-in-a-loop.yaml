seen: "a loop over the map removes from it; with one group, nothing happens, and with several, the exception ends the broker"
step: 1
file: CommittedOffsets.java
replace: "offsetsByGroup.keySet().removeIf(groupIds);"
with: |-
  for (var groupId : offsetsByGroup.keySet()) {
              if (groupIds.test(groupId)) {
                  offsetsByGroup.remove(groupId);
              }
          }
caughtBy: CommittedOffsetsCheck.dropsMany
message: "a collection was changed while a loop was going over it"
breaks: "Everything comes from the log. Two coordinators that have read the same records have the same offsets."
