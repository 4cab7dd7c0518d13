seen: "offsets that did not fit into the index were stored in a segment all the same (KAFKA-4451)"
step: 3
file: RollRule.java
replace: "|| !active.hasRoomFor(batches.sizeInBytes(), batches.nextOffset() - 1)"
with: ""
caughtBy: RollRuleCheck.room
message: "nobody could find the batch"
breaks: "Closed in time. A segment is closed before it is full or too old. Its age comes from its records, not from the clock. An empty segment stays open."
evidence: null
