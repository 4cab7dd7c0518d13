seen: "each add replaces the partitions"
step: 1
file: TransactionStateMachine.java
replace: ".withMorePartitions(partitions)"
with: ".withoutPartitions().withMorePartitions(partitions)"
caughtBy: TransactionStateMachineCheck.collects
message: "never gets its marker"
breaks: "Transactions end. A decided transaction gets a marker in every partition it has written to."
evidence: |
  On Monday, A wrote to two partitions and committed. Only the second one has a marker; in alarms, the transaction is still
  open.
