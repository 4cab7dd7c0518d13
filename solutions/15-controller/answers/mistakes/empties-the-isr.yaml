seen: "every fenced replica is removed, even the last one"
step: 1
file: PartitionElection.java
replace: "candidates.isEmpty() ? now.isr() : candidates"
with: "candidates"
caughtBy: PartitionElectionCheck.lastInSync
message: "the last in-sync replica is removed"
breaks: "Never empty. A partition keeps its last in-sync replica, even if that replica is fenced."
evidence: "When broker 3 is fenced, the isr becomes []. It returns with all records, and is never elected."
