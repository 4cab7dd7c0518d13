seen: "only an ongoing transaction can end"
step: 1
file: TransactionStateMachine.java
replace: "isRepeated ? Errors.NONE : Errors.INVALID_TXN_STATE"
with: "Errors.INVALID_TXN_STATE"
caughtBy: TransactionStateMachineCheck.repeated
message: "The response was lost"
breaks: "A decision is final. If a commit was answered without an error, the transaction is never aborted."
