seen: "each reading is added"
step: 1
file: HourlyAverages.java
replace: "hour.times().contains(reading.time()) ? hour : "
with: ""
caughtBy: AveragesCheck.ignoresRepeated
message: "all four are counted"
breaks: "Once. A reading that arrives again does not change any average."
evidence: |
  c-2 measured -18, -9 and -3, so its average is -10.0. The report has -12.0, because the reading of 10:00 is in it twice.
