seen: "the window is counted from the first offset of the call"
step: 1
file: InFlightRecords.java
replace: "ranges.firstKey() + limits.window()"
with: "Math.max(first, ranges.firstKey()) + limits.window()"
caughtBy: InFlightRecordsCheck.staysInside
message: "the window is counted from first"
breaks: "The window moves. It begins at the first unfinished record, and no record beyond its end is delivered."
