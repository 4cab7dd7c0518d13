seen: "a member that has the epoch of its target counts as finished"
step: 1
file: Reconciler.java
replace: "if (mayOwnAny(reported, current.revoking())) {"
with: "if (current.epoch() == target.epoch() || mayOwnAny(reported, current.revoking())) {"
caughtBy: ReconcilerCheck.receivesTheRest
message: "Equal epochs do not mean that the member is done"
breaks: "Nobody waits needlessly. A member with nothing to give up gets every free partition in its target with its next heartbeat."
evidence: |
  a has reported that it owns only 0, 1 and 2, but the next heartbeat of b brings it nothing.
