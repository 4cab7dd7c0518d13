seen: "delete removes the offsets from the map and writes nothing"
step: 1
file: CommittedOffsets.java
replace: |
  log.append(groupId, partitions.stream().map(each -> new OffsetCommit(groupId, each, null)).toList(), then);
with: |
  partitions.forEach(each -> replay(new OffsetCommit(groupId, each, null)));
          then.accept(Errors.NONE);
caughtBy: CommittedOffsetsCheck.deletes
message: "it is back as soon as another broker reads the log"
breaks: "Everything comes from the log. Two coordinators that have read the same records have the same offsets."
evidence: |
  The offset of partition 1 was deleted, and it is back after the restart. In the log, the last record of partition 1 has the value 50.
