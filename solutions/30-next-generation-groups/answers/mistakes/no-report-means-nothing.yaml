seen: "a heartbeat without a report is taken for one with an empty report"
step: 1
file: Reconciler.java
replace: "reported.orElse(partitions)"
with: "reported.orElse(Set.of())"
caughtBy: ReconcilerCheck.givesUpWithoutReport
message: "is taken to mean that the member owns nothing"
breaks: "One owner. No member is told to read a partition until its previous owner has reported giving it up or has left."
evidence: |
  b is told to read 3, 4 and 5 while the last report of a still has them.
