seen: "an empty segment was replaced by one with the same base offset (KAFKA-6388)"
step: 3
file: RollRule.java
replace: |-
  if (active.isEmpty()) {
              return false;
          }
with: ""
caughtBy: RollRuleCheck.empty
message: "The new segment would begin at the same offset"
breaks: "Closed in time. A segment is closed before it is full or too old. Its age comes from its records, not from the clock. An empty segment stays open."
evidence: null
