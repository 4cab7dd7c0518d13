seen: "a partition is free as soon as its owner was told to give it up"
step: 1
file: Reconciler.java
replace: "new Assignment(current.epoch(), kept, lost)"
with: "new Assignment(current.epoch(), kept, Set.of())"
caughtBy: ReconcilerCheck.givesUp
message: "are in neither set"
breaks: "One owner. No member is told to read a partition until its previous owner has reported giving it up or has left."
