seen: "a tombstone goes with the first compaction"
step: 1
file: Cleaner.java
replace: "return record.value() != null || !tombstonesExpired;"
with: "return record.value() != null;"
caughtBy: CleanerCheck.tombstone
message: "although it has not expired"
breaks: "Deletions are visible. A tombstone stays for delete.retention.ms after its first compaction."
evidence: |
  The tombstone of b is at offset 4. The compaction an hour later removes it. A reader that has seen b=6 and was not connected in
  this hour never learns that b was deleted.
