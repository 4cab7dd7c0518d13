seen: "a member gets its whole target, whoever owns it"
step: 1
file: Reconciler.java
replace: "those(target.partitions(), hasOtherOwner.negate())"
with: "target.partitions()"
caughtBy: ReconcilerCheck.receivesWhatIsFree
message: "The other member still reads it"
got: "[readings-2, readings-5, warnings-2]"
breaks: "One owner. No member is told to read a partition before its last owner has reported it as given up, or has left."
