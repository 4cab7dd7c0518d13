seen: "each batch replaces the first offset"
step: 1
file: TransactionIndex.java
replace: "putIfAbsent"
with: "put"
caughtBy: TransactionIndexCheck.firstBatch
message: "each batch replaces the first offset"
breaks: "Not too early. A consumer never delivers a transaction's records before its marker is replicated."
