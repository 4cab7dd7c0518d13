seen: "the size of the log is kept in an int"
step: 2
file: Retention.java
replace: "var restBytes = segments.sizeBytes();"
with: "var restBytes = (int) segments.sizeBytes();"
caughtBy: RetentionCheck.randomCalls
message: "Retention.expired(segments: segmentList"
breaks: "Kept as promised. A record is never deleted while the retention settings cover it, or while it is uncommitted."
evidence: null
