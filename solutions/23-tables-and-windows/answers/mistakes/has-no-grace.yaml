seen: "the windows of the example are copied"
step: 1
file: HourlyAverages.java
replace: "ofSizeAndGrace(Duration.ofHours(1), grace)"
with: "ofSizeWithNoGrace(Duration.ofHours(1))"
caughtBy: AveragesCheck.acceptsLate
message: "is open until 14:00"
breaks: "The right hour. A reading counts towards the hour of its timestamp, unless that hour is closed."
evidence: |
  The readings of c-2 from 10:20 and 10:40 change no average. The stream time was 12:20, and their hour should be open until
  14:00.
