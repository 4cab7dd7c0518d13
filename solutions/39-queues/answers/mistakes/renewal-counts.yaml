seen: "a renewal counts as a delivery"
step: 1
file: InFlightRecords.java
replace: "renewedUntilMs), range.deliveries())"
with: "renewedUntilMs), range.deliveries() + 1)"
caughtBy: InFlightRecordsCheck.renews
message: "a renewal is counted as a delivery"
breaks: "Every job gets its attempts. A job that keeps failing is delivered exactly as many times as the limit allows."
