seen: "the epoch is set after a win, and never removed"
step: 1
file: ControllerElection.java
replace: "Nodes.epochIn(controller) : Nodes.NO_EPOCH"
with: "Nodes.epochIn(controller) : epoch"
caughtBy: ControllerElectionCheck.resigns
message: "the old epoch is kept"
breaks: "Only the owner decides. A broker that has read /controller acts as the controller if and only if its session owns the node."
evidence: |
  After its pause, broker 1 made a new decision in epoch 1, although /controller belonged to broker 2.
