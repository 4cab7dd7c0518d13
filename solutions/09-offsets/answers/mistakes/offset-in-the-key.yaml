seen: "the offset is written into the key, because it belongs to the commit"
step: 2
file: CoordinatorRecordCodec.java
replace: |
  .int32(commit.partition().partition()).toBytes();
with: |
  .int32(commit.partition().partition())
                  .int64(commit.value() == null ? 0 : commit.value().offset()).toBytes();
caughtBy: RecordBytesCheck.key
message: "nothing that changes with each commit may be in the key"
breaks: "One key per partition. All records for the same group and partition have the same key, and no other record has it."
