seen: "only transactions with a marker are compared with the high watermark"
step: 1
file: TransactionIndex.java
replace: "stable = Math.min(stable, firstOffset);"
with: ""
caughtBy: TransactionIndexCheck.oldest
message: "open transactions are not looked at"
breaks: "Not too early. A consumer never delivers a transaction's records before its marker is replicated."
evidence: |
  The consumer delivered the offsets 0 and 1 while the transaction of B was open. B committed later, but it could have aborted.
