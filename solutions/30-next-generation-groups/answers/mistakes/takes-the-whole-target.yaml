seen: "a member gets its whole target, whoever owns it"
step: 1
file: Reconciler.java
replace: "those(target.partitions(), hasOtherOwner.negate())"
with: "target.partitions()"
caughtBy: ReconcilerCheck.receivesWhatIsFree
message: "whatever hasOtherOwner says"
breaks: "One owner. No member is told to read a partition until its previous owner has reported giving it up or has left."
