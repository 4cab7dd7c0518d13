seen: "recovery skipped a segment that it could not open, and used the ones after it (Typhon, issue 938)"
step: 1
file: SegmentList.java
replace: "if (segment.baseOffset() != active().nextOffset()) {"
with: "if (segment.baseOffset() < active().nextOffset()) {"
caughtBy: SegmentListCheck.rejects
message: "would be in no file"
breaks: "One log. Each segment begins where the one before it ends, so a consumer that keeps reading misses nothing."
evidence: null
