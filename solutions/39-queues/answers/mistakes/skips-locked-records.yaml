seen: "skip archives records that a member holds"
step: 1
file: InFlightRecords.java
replace: ".filter(range -> range.state() == RecordState.AVAILABLE)"
with: ".filter(range -> !range.state().isFinished())"
caughtBy: InFlightRecordsCheck.skips
message: "takes a record away from the member"
breaks: "One lock. A record is locked by at most one member, and only that member can acknowledge it."
