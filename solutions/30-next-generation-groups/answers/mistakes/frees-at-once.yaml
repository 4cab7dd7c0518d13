seen: "a partition is free as soon as its owner was told to give it up"
step: 1
file: Reconciler.java
replace: "new Assignment(current.epoch(), kept, lost)"
with: "new Assignment(current.epoch(), kept, Set.of())"
caughtBy: ReconcilerCheck.givesUp
message: "are in neither set"
breaks: "One owner. No member is told to read a partition before its last owner has reported it as given up, or has left."
