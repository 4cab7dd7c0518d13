seen: "only the group and the topic are in the key; the number of the partition is always 0"
step: 2
file: CoordinatorRecordCodec.java
replace: "int32(commit.partition().partition()).toBytes();"
with: "int32(0).toBytes();"
caughtBy: RecordBytesCheck.key
message: "partition 3 as an int32"
breaks: "One key per partition. All records for the same group and partition have the same key, and no other record has it."
evidence: |
  There is no record for partition 1 in the log. Its offset 50 was written with the key of partition 0.
