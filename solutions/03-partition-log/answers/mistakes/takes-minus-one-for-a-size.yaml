seen: "retention.bytes=-1 is compared like any other number, and each log is larger than that"
step: 2
file: Retention.java
replace: "settings.retentionBytes() >= 0 && restBytes"
with: "restBytes"
caughtBy: RetentionCheck.time
message: "retention.bytes=-1 is compared with the size"
breaks: "Kept as promised. A record is never deleted while the retention settings cover it, or while it is uncommitted."
evidence: null
