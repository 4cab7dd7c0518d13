seen: "the size of the log is kept in an int"
step: 2
file: Retention.java
replace: "var restBytes = segments.sizeBytes();"
with: "var restBytes = (int) segments.sizeBytes();"
caughtBy: RetentionCheck.randomCalls
message: "Retention.expired(segments: segmentList"
breaks: "Kept as promised. What the settings keep is not deleted, and neither is an uncommitted record."
evidence: null
