seen: "retention deleted segments that were not committed, and the log began after its high watermark (KAFKA-5634)"
step: 2
file: Retention.java
replace: "if (!isCommitted || !(isTooOld"
with: "if (!(isTooOld"
caughtBy: RetentionCheck.uncommitted
message: "a follower has not copied it yet"
breaks: "Kept as promised. A record is never deleted while the retention settings cover it, or while it is uncommitted."
evidence: null
