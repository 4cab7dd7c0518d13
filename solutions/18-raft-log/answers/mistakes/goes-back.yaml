seen: "the high watermark is recomputed each time"
step: 1
file: LeaderState.java
replace: "Math.max(highWatermark, onMajority)"
with: "onMajority"
caughtBy: LeaderStateCheck.neverBack
message: "recomputed"
breaks: "Committed forever. A new leader has every record that was committed before its election."
