seen: "The high watermark stays 0"
step: 2
file: ReadRequests.java
replace: "result.setHighWatermark(partition.endOffset());"
with: ""
caughtBy: FetchCheck.batches
message: "find the end with it"
