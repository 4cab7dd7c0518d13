seen: "the rule of lab 12, where the lines of a sender are in order"
step: 1
file: HourlyAverages.java
replace: "hour.times().contains(reading.time())"
with: "hour.times().stream().anyMatch(time -> !time.isBefore(reading.time()))"
caughtBy: AveragesCheck.acceptsOutOfOrder
message: "is taken for a repeated one"
breaks: "The right hour. A reading counts towards the hour of its timestamp, unless that hour is closed."
evidence: |
  The reading of c-2 from 10:20 arrives after that of 10:40, and the average stays at -10.5. It was taken for a repeated one.
