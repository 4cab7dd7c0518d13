seen: "one transaction too many in the list seems harmless"
step: 2
file: AbortedTransactions.java
replace: ".tailMap(from, true)"
with: ""
caughtBy: AbortedTransactionsCheck.endedBefore
message: "would skip A's committed records"
breaks: "Nothing skipped. A consumer never moves past a committed record without delivering it."
evidence: |
  The record at offset 6 is committed, and the consumer passed it without delivering it. The response still listed the
  transaction of A that had ended at offset 5.
