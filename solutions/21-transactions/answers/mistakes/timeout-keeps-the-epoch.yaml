seen: "KAFKA-6119: a timeout aborts the transaction, and does not fence its producer"
step: 1
file: TransactionStateMachine.java
replace: "now.withNextEpoch().withState(TransactionState.PREPARE_ABORT)"
with: "now.withState(TransactionState.PREPARE_ABORT)"
caughtBy: TransactionStateMachineCheck.timeout
message: "commits that half"
breaks: "All or nothing. What a program sends in one transaction is never partly committed and partly aborted."
evidence: |
  On Tuesday, the timeout aborted the alarm. A did not notice, because its epoch was still valid. Its ticket began a new
  transaction, which was committed without the alarm.
