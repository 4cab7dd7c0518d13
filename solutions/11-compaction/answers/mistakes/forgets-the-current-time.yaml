seen: "the horizon is a duration"
step: 2
file: DeleteHorizon.java
replace: "OptionalLong.of(nowMs + deleteRetentionMs)"
with: "OptionalLong.of(deleteRetentionMs)"
caughtBy: DeleteHorizonCheck.begin
message: "one more day"
got: "OptionalLong[86400000]"
breaks: "A deletion is seen. A tombstone stays for delete.retention.ms after its first compaction."
