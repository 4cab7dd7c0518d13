seen: "a member gets its whole target, whoever owns it"
step: 1
file: Reconciler.java
replace: "those(target.partitions(), hasOtherOwner.negate())"
with: "target.partitions()"
caughtBy: ReconcilerCheck.receivesWhatIsFree
message: "whatever hasOtherOwner says"
breaks: "One owner. No member is told to read a partition before its last owner has reported it as given up, or has left."
