seen: "a tombstone is never removed"
step: 1
file: Cleaner.java
replace: "return record.value() != null || !tombstonesExpired;"
with: "return true;"
caughtBy: CleanerCheck.tombstone
message: "even if it has expired"
breaks: "Old records are removed. In the compacted part, each key has one record, and a deleted key eventually has none."
evidence: |
  The tombstone of b is at offset 4. Two days later, its time is over, but the compaction keeps it.
