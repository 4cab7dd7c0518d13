seen: "the horizon is a duration"
step: 2
file: DeleteHorizon.java
replace: "OptionalLong.of(nowMs + deleteRetentionMs)"
with: "OptionalLong.of(deleteRetentionMs)"
caughtBy: DeleteHorizonCheck.begin
message: "The horizon is a point in time"
breaks: "Deletions are visible. A tombstone stays for delete.retention.ms after its first compaction."
