seen: "the time of a tombstone begins before its older records are gone"
step: 2
file: DeleteHorizon.java
replace: "stored.isPresent() || !isCompacted"
with: "stored.isPresent()"
caughtBy: DeleteHorizonCheck.begin
message: "even if `isCompacted` is false"
breaks: "Deletions are visible. A tombstone stays for delete.retention.ms after its first compaction."
