seen: "the check only demands that the node exists"
step: 3
file: ControllerFence.java
replace: "Op.check(Nodes.CONTROLLER_EPOCH, epoch)"
with: "Op.check(Nodes.CONTROLLER_EPOCH, Op.ANY_VERSION)"
caughtBy: ControllerFenceCheck.old
message: "does not demand that /controller_epoch"
breaks: "No late writes. Nothing that was decided in an epoch is written after the next election."
evidence: |
  Broker 1 wrote its decision of epoch 1 after broker 2 had won epoch 2.
