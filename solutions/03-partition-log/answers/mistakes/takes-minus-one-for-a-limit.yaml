seen: "retention.ms=-1 is compared like any other number, and each record is older than that"
step: 2
file: Retention.java
replace: "settings.retentionMs() >= 0 && segment.maxTimestamp() >= 0"
with: "segment.maxTimestamp() >= 0"
caughtBy: RetentionCheck.noLimit
message: "As a number, it is smaller than any age"
breaks: "Kept as promised. A record is never deleted while the retention settings cover it, or while it is uncommitted."
evidence: null
