seen: "only an ongoing transaction can end"
step: 1
file: TransactionStateMachine.java
replace: "isRepeated ? Errors.NONE : Errors.INVALID_TXN_STATE"
with: "Errors.INVALID_TXN_STATE"
caughtBy: TransactionStateMachineCheck.repeated
message: "The response was lost"
got: "epoch 3 PREPARE_COMMIT [alarms-0, tickets-0], error INVALID_TXN_STATE"
breaks: "Decided is decided. If a commit was answered without an error, the transaction is never aborted."
