seen: "the offsets are put into a map, and the member is answered; no record is written"
step: 1
file: CommittedOffsets.java
replace: |
  offsets.forEach((partition, offset) -> records.add(new OffsetCommit(groupId, partition, offset)));
          log.append(groupId, records, then);
with: |
  offsets.forEach((partition, offset) -> replay(new OffsetCommit(groupId, partition, offset)));
          then.accept(Errors.NONE);
caughtBy: CommittedOffsetsCheck.writes
message: "The next coordinator knows only what is in the log"
breaks: "Everything comes from the log. Two coordinators that have read the same records have the same offsets."
