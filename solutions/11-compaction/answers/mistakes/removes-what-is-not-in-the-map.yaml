seen: "only records at the offsets in the map stay"
step: 1
file: Cleaner.java
replace: "record.offset() < lastOffsets.get(record.key())"
with: "record.offset() != lastOffsets.get(record.key())"
caughtBy: CleanerCheck.compactedBefore
message: "if its key is not in the map"
breaks: "The last value stays. A reader of the compacted log finds the last value of each key."
evidence: |
  The limit of c was set once, at offset 3. The first compaction keeps it, and the second one removes it, although no newer record
  of c exists.
