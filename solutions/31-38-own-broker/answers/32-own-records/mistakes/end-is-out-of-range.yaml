seen: "A Fetch at the end offset is refused"
step: 2
file: Partition.java
replace: "offset > endOffset()"
with: "offset >= endOffset()"
caughtBy: FetchCheck.batches
message: "the error for offset 6"
