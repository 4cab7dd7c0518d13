seen: "a compacted topic accepts records without a key"
step: 3
file: ClientRules.java
replace: "return hasKey || !topic.compacted() ?"
with: "return hasKey || true ?"
caughtBy: RulesCheck.keys
message: "Compaction keeps the last record of each key"
breaks: "Checked first. The broker checks a batch's header and keys before storing it."
evidence: |
  The topic latest is compacted, so it keeps the last record of each key. But it has stored a record without a key. Compaction cannot know what to do with it.
