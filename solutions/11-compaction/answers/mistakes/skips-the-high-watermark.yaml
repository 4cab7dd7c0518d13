seen: "a segment counts as safe when it begins before the limit"
step: 3
file: CleanablePart.java
replace: "segments.get(count).endOffset() <= safeEndOffset"
with: "(count == 0 ? 0 : segments.get(count - 1).endOffset()) < safeEndOffset"
caughtBy: CleanablePartCheck.safe
message: "Only its end matters"
breaks: "Only what is safe is compacted. A record replaces an older one only after it is committed and on disk."
