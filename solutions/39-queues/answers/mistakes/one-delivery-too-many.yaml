seen: "a record at its limit is still available"
step: 1
file: InFlightRecords.java
replace: "range.deliveries() < limits.deliveries()"
with: "range.deliveries() <= limits.deliveries()"
caughtBy: InFlightRecordsCheck.limit
message: "one more than the limit"
breaks: "Every job gets its attempts. A job that keeps failing is delivered exactly as many times as the limit allows."
evidence: |
  Job 0 is delivered with the count 3.
