seen: "each marker is expected to have records"
step: 1
file: TransactionIndex.java
replace: "if (firstOffset == null)"
with: "if (false)"
caughtBy: TransactionIndexCheck.markerAlone
message: "A marker can be repeated"
breaks: "Progress. Once every transaction's marker is replicated, a consumer can read up to the high watermark."
