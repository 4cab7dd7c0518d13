seen: "retention.bytes was taken for the largest size of a log, and one segment too many was deleted (Redpanda, issue 9526)"
step: 2
file: Retention.java
replace: "isEnough(restBytes, settings)))"
with: "isEnough(restBytes + segment.sizeBytes() - 1, settings)))"
caughtBy: RetentionCheck.size
message: "The setting says how much stays"
breaks: "Kept as promised. A record is never deleted while the retention settings cover it, or while it is uncommitted."
evidence: |
  A moment after history was written, its log files had fewer bytes than its retention.bytes. With one more segment, there would have been enough, and that one was deleted.
