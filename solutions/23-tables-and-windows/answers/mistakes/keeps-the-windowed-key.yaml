seen: "toStream without a function compiles, too"
step: 1
file: HourlyAverages.java
replace: "toStream((container, hour) -> Hour.key(container))"
with: "toStream()"
caughtBy: AveragesCheck.averages
message: "Wrong type. After windowedBy"
got: "c-1\\x00\\x00\\x01�x��\\x00"
breaks: "Its own hour. A reading counts in the hour of its timestamp, unless this hour is closed."
evidence: null
