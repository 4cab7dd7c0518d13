seen: "A Fetch at a batch's last offset skips that batch"
step: 2
file: Partition.java
replace: "tailMap(offset)"
with: "tailMap(offset, false)"
caughtBy: FetchCheck.batches
message: "begins with the batch that contains the offset"
