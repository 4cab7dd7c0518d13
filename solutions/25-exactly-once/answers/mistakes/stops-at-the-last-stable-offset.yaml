seen: "KAFKA-10167: the end of a changelog was read with read_committed"
step: 2
file: CommittedChangelogs.java
replace: "uncommitted.endOffsets"
with: "committed.endOffsets"
caughtBy: ChangelogsCheck.waitsForMarker
message: "you ask only the consumer with read_committed"
breaks: "Committed state. A restored store contains all committed changes and no others."
evidence: null
