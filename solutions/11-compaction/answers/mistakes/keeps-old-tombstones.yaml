seen: "only tombstones that the first pass has just read can go"
step: 1
file: Cleaner.java
replace: "return record.value() != null || !tombstonesExpired;"
with: "return record.value() != null || !tombstonesExpired || lastOffsets.get(record.key()) < 0;"
caughtBy: CleanerCheck.oldTombstone
message: "only tombstones whose key is in the map"
breaks: "Old records are removed. In the compacted part, each key has one record, and a deleted key eventually has none."
