seen: "only transactions that begin in the response are listed"
step: 2
file: AbortedTransactions.java
replace: "range.firstOffset() < to"
with: "range.firstOffset() >= from && range.firstOffset() < to"
caughtBy: AbortedTransactionsCheck.beganBefore
message: "only transactions that begin within"
breaks: "Nothing aborted. A consumer never delivers records from an aborted transaction."
evidence: |
  The consumer skipped offset 3, but delivered offset 4 of the same aborted transaction. Its fetch began at 4, and the response
  did not list a transaction that began before that.
