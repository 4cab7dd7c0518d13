seen: "commit changes the map, too, so that the new offset can be read immediately"
step: 1
file: CommittedOffsets.java
replace: |
  offsets.forEach((partition, offset) -> records.add(new OffsetCommit(groupId, partition, offset)));
with: |
  offsets.forEach((partition, offset) -> records.add(new OffsetCommit(groupId, partition, offset)));
          records.forEach(this::replay);
caughtBy: CommittedOffsetsCheck.changesOnlyInReplay
message: "commit changes the offsets"
breaks: "Everything comes from the log. Two coordinators that have read the same records have the same offsets."
evidence: |
  The log has rejected the offset 300, and the broker has said so. It still returns 300, until it is killed. After the restart, the offset is 200.
