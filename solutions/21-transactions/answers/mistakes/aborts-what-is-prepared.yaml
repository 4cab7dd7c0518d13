seen: "a new producer aborts whatever is not complete"
step: 1
file: TransactionStateMachine.java
replace: "new Decision(timedOut(now),"
with: "new Decision(timedOut(now.withState(TransactionState.ONGOING)),"
caughtBy: TransactionStateMachineCheck.waits
message: "treated like an ongoing one"
breaks: "A decision is final. If a commit was answered without an error, the transaction is never aborted."
evidence: |
  On Wednesday, A's commit was answered with ok. B started before the markers were written, and the log has ABORT.
