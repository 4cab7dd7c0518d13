seen: "a number that closes a gap does not join the range above it"
step: 3
file: Monitor.java
replace: "var lastOfAbove = ranges.remove(number + 1);"
with: "Long lastOfAbove = null;"
caughtBy: MonitorCheck.memory
message: "its two sides become one row"
breaks: "Small. The monitor's memory grows with the number of gaps, not the number of readings."
