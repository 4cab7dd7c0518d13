seen: "the length of the window is taken for the time at which it closes"
step: 2
file: HourlyReports.java
replace: "untilWindowCloses("
with: "<Windowed<String>>untilTimeLimit(java.time.Duration.ofHours(1), "
caughtBy: ReportsCheck.waits
message: "is open until 21:00"
breaks: "Final. An hour with readings is reported once, after it closes."
evidence: |
  The hour of c-2 from 10:00 has several reports, the first at stream time 12:20. It was open until 14:00.
