seen: "when old records were written again, each batch got a segment of its own (KAFKA-4099)"
step: 3
file: RollRule.java
replace: "batches.maxTimestamp() - firstMs > maxAgeMs()"
with: "nowMs - firstMs > maxAgeMs()"
caughtBy: RollRuleCheck.size
message: "Compare the timestamps of the records"
breaks: "Closed in time. A segment is closed before it is full or too old. Its age comes from its records, not from the clock. An empty segment stays open."
evidence: |
  The folder of history has a file for each batch, although its segments have room for three. The timestamps of its records are from 1970. So by the broker's clock, each of
  them is older than segment.ms.
