seen: "the limit is applied to a release, but not to a lock that ends"
step: 1
file: InFlightRecords.java
replace: "range -> put(released(range))"
with: "range -> put(range.in(RecordState.AVAILABLE))"
caughtBy: InFlightRecordsCheck.limit
message: "the limit is not applied when a lock ends"
breaks: "Every job gets its attempts. A job that keeps failing is delivered exactly as many times as the limit allows."
