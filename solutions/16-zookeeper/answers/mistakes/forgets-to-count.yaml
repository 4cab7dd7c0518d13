seen: "the epoch is read, but not raised"
step: 1
file: ControllerElection.java
replace: "List.of(create, count)"
with: "List.of(create)"
caughtBy: ControllerElectionCheck.race
message: "does not set /controller_epoch"
breaks: "A new epoch. Each controller has a higher epoch than the one before it."
evidence: |
  Brokers 1 and 2 both became the controller in epoch 1, and /controller_epoch stayed 0.
