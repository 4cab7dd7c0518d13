seen: "putIfAbsent instead of put"
step: 1
file: CommittedOffsets.java
replace: "offsets.put(record.partition(), record.value());"
with: "offsets.putIfAbsent(record.partition(), record.value());"
caughtBy: CommittedOffsetsCheck.changesOnlyInReplay
message: "does not replace an offset"
breaks: "The last commit wins. A newer commit for a partition replaces the older one."
evidence: |
  Partition 0 has committed 200, and the log has a record for it. But the coordinator still returns 100, even after the restart.
