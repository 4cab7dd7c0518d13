seen: "a segment that ends exactly at the high watermark is taken for uncommitted"
step: 2
file: Retention.java
replace: "segment.nextOffset() <= offsets.highWatermark()"
with: "segment.nextOffset() < offsets.highWatermark()"
caughtBy: RetentionCheck.time
message: "its nextOffset() equals the high watermark"
breaks: "Kept as promised. A record is never deleted while the retention settings cover it, or while it is uncommitted."
evidence: null
