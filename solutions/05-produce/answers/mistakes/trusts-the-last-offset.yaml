seen: "lastOffsetDelta was not compared with the number of records (KAFKA-6554)"
step: 3
file: ClientRules.java
replace: "header.recordCount() < 1 || header.recordCount() != header.lastOffsetDelta() + 1"
with: "header.recordCount() < 1"
caughtBy: RulesCheck.lastOffset
message: "is not compared with the number of records"
breaks: "Checked first. The broker checks a batch's header and keys before storing it."
evidence: null
