seen: "each compaction sets a new horizon"
step: 2
file: DeleteHorizon.java
replace: "stored.isPresent() || !isCompacted"
with: "!isCompacted"
caughtBy: DeleteHorizonCheck.once
message: "would never expire"
breaks: "Old records are removed. In the compacted part, each key has one record, and a deleted key eventually has none."
