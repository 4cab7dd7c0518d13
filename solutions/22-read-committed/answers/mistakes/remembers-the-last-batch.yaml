seen: "each batch replaces the first offset"
step: 1
file: TransactionIndex.java
replace: "putIfAbsent"
with: "put"
caughtBy: TransactionIndexCheck.firstBatch
message: "each batch replaces the first offset"
breaks: "Not too early. A consumer delivers no record of a transaction before its marker is replicated."
