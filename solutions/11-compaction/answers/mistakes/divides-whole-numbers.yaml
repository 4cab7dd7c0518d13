seen: "a ratio of two longs is 0 or 1"
step: 3
file: CleanablePart.java
replace: "(double) dirtyBytes / bytes > minDirtyRatio"
with: "bytes > 0 && dirtyBytes / bytes > minDirtyRatio"
caughtBy: CleanablePartCheck.worth
message: "two longs are divided"
breaks: "Old records are removed. In the compacted part, each key has one record, and a deleted key eventually has none."
