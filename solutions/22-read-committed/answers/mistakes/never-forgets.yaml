seen: "transactions with replicated markers are skipped, but stay in the list until the heap is full"
step: 1
file: TransactionIndex.java
replace: "unreplicated.removeIf(range -> range.markerOffset() < highWatermark);"
with: "var unreplicated = this.unreplicated.stream().filter(range -> range.markerOffset() >= highWatermark).toList();"
caughtBy: TransactionIndexCheck.forgets
message: "A partition can have millions of transactions"
breaks: "Progress. Once every transaction's marker is replicated, a consumer can read up to the high watermark."
