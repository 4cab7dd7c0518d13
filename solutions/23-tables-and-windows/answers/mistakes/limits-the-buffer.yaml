seen: "the buffer gets a limit, so that it cannot use all memory"
step: 2
file: HourlyReports.java
replace: "BufferConfig.unbounded()"
with: "BufferConfig.maxRecords(1000).shutDownWhenFull()"
caughtBy: ReportsCheck.hasNoLimit
message: "a full buffer emits early or stops the program"
breaks: "Final. An hour with readings is reported once, after it closes."
