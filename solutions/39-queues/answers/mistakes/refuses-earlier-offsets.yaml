seen: "an acknowledgement that begins before the start offset is refused"
step: 1
file: InFlightRecords.java
replace: "for (var each : acknowledgements) {"
with: "for (var each : acknowledgements) { if (each.first() < state().startOffset()) { return false; }"
caughtBy: InFlightRecordsCheck.ignoresEarlier
message: "before the start offset is refused"
breaks: "The window moves. It begins at the first unfinished record, and no record beyond its end is delivered."
