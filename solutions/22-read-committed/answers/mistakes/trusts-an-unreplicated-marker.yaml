seen: "the high watermark is taken for the last replicated offset"
step: 1
file: TransactionIndex.java
replace: "range.markerOffset() < highWatermark"
with: "range.markerOffset() <= highWatermark"
caughtBy: TransactionIndexCheck.replicated
message: "exactly at the high watermark"
breaks: "Not too early. A consumer never delivers a transaction's records before its marker is replicated."
