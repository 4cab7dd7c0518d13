seen: "the report is not asked before partitions are revoked"
step: 1
file: Reconciler.java
replace: "if (mayOwnAny(reported, lost)) {"
with: "if (!lost.isEmpty()) {"
caughtBy: ReconcilerCheck.neverHad
message: "it would never send another report"
breaks: "Nobody waits needlessly. A member with nothing to give up gets every free partition in its target with its next heartbeat."
