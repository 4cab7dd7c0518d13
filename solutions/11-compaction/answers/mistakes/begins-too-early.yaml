seen: "the time of a tombstone begins before its older records are gone"
step: 2
file: DeleteHorizon.java
replace: "stored.isPresent() || !isCompacted"
with: "stored.isPresent()"
caughtBy: DeleteHorizonCheck.begin
message: "the time of the tombstone has not begun"
got: "OptionalLong[1800086400000]"
breaks: "A deletion is seen. A tombstone stays for delete.retention.ms after its first compaction."
