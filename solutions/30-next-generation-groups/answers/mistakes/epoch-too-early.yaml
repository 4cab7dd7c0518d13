seen: "the member gets the new epoch together with the order to give up partitions"
step: 1
file: Reconciler.java
replace: "new Assignment(current.epoch(), kept, lost)"
with: "new Assignment(target.epoch(), kept, lost)"
caughtBy: ReconcilerCheck.keepsItsEpoch
message: "while it is still giving up partitions"
breaks: "Give up partitions first. A member gets a new epoch only when it owns nothing outside that epoch's target."
evidence: |
  a reports all six partitions, and the response has epoch 3, in which three of them belong to b.
