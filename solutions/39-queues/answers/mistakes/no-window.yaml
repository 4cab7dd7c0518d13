seen: "the window is not applied"
step: 1
file: InFlightRecords.java
replace: "Math.min(end, ranges.firstKey() + limits.window())"
with: "end"
caughtBy: InFlightRecordsCheck.staysInside
message: "the window is not used"
breaks: "The window moves. It begins at the first unfinished record, and no record beyond its end is delivered."
evidence: |
  bob gets the jobs 5 and 6 while job 0 is not finished.
