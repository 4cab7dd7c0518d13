seen: "the active segment is compacted, too"
step: 3
file: CleanablePart.java
replace: "count < segments.size() - 1"
with: "count < segments.size()"
caughtBy: CleanablePartCheck.active
message: "the active segment is counted"
breaks: "Only what is safe is compacted. A record replaces an older one only after it is committed and on disk."
