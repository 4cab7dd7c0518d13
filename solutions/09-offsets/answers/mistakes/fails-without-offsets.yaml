seen: "replay looks up the map of the group, although a group whose first record deletes an offset has none"
step: 1
file: CommittedOffsets.java
replace: "var offsets = offsetsByGroup.computeIfAbsent(record.groupId(), id -> new LinkedHashMap<>());"
with: |
  var offsets = record.value() == null ? offsetsByGroup.get(record.groupId())
                  : offsetsByGroup.computeIfAbsent(record.groupId(), id -> new LinkedHashMap<>());
caughtBy: CommittedOffsetsCheck.deletesNothing
message: "expects that the group has offsets already"
breaks: "Everything comes from the log. Two coordinators that have read the same records have the same offsets."
