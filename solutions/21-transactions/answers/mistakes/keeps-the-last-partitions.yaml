seen: "each add replaces the partitions"
step: 1
file: TransactionStateMachine.java
replace: ".withMorePartitions(partitions)"
with: ".withoutPartitions().withMorePartitions(partitions)"
caughtBy: TransactionStateMachineCheck.collects
message: "never gets its marker"
breaks: "It ends. A decided transaction gets a marker in each partition to which it has written."
evidence: |
  On Monday, A wrote to two partitions and committed. Only the second one has a marker; in alarms, the transaction is still
  open.
