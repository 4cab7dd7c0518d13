seen: "a batch with 0 records and lastOffsetDelta -1 is accepted, because the two fields agree"
step: 3
file: ClientRules.java
replace: "header.recordCount() < 1 || header.recordCount()"
with: "header.recordCount()"
caughtBy: RulesCheck.lastOffset
message: "only compared with each other"
breaks: "Checked first. The broker checks a batch's header and keys before storing it."
evidence: null
