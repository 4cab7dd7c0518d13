seen: "a new producer aborts whatever is not complete"
step: 1
file: TransactionStateMachine.java
replace: "new Decision(timedOut(now),"
with: "new Decision(timedOut(now.withState(TransactionState.ONGOING)),"
caughtBy: TransactionStateMachineCheck.waits
message: "also if its producer is gone"
got: "epoch 4 PREPARE_ABORT [alarms-0, tickets-0], error CONCURRENT_TRANSACTIONS"
breaks: "Decided is decided. If a commit was answered without an error, the transaction is never aborted."
evidence: |
  On Wednesday, A's commit was answered with ok. B started before the markers were written, and the log has ABORT.
