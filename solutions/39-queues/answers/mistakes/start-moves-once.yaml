seen: "the start offset passes only the records that were just finished"
step: 1
file: InFlightRecords.java
replace: "while (ranges.firstEntry()"
with: "if (ranges.firstEntry()"
caughtBy: InFlightRecordsCheck.movesTheStart
message: "does not pass all finished records"
breaks: "The window moves. It begins at the first unfinished record, and no record beyond its end is delivered."
