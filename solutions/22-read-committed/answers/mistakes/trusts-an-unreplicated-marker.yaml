seen: "the high watermark is taken for the last replicated offset"
step: 1
file: TransactionIndex.java
replace: "range.markerOffset() < highWatermark"
with: "range.markerOffset() <= highWatermark"
caughtBy: TransactionIndexCheck.replicated
message: "exactly at the high watermark"
breaks: "Not too early. A consumer delivers no record of a transaction before its marker is replicated."
