seen: "a deleted offset is written as an empty value"
step: 2
file: CoordinatorRecordCodec.java
replace: "return committed == null ? null"
with: "return committed == null ? new byte[0]"
caughtBy: RecordBytesCheck.tombstone
message: "An empty array is a value, too"
breaks: "One key per partition. All records for the same group and partition have the same key, and no other record has it."
