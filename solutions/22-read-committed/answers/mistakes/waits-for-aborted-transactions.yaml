seen: "only a commit ends a transaction"
step: 1
file: TransactionIndex.java
replace: "unreplicated.add(range);"
with: "unreplicated.add(isCommit ? range : new TransactionRange(producerId, firstOffset, Long.MAX_VALUE));"
caughtBy: TransactionIndexCheck.nothingOpen
message: "still counts as open"
breaks: "Progress. Once every transaction's marker is replicated, a consumer can read up to the high watermark."
evidence: |
  At the end, each transaction has its marker. But the consumer still waits at offset 3, where the aborted transaction of A
  begins.
