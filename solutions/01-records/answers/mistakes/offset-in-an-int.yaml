seen: "the offset is computed as an int"
step: 2
file: RecordReader.java
replace: "var offset = batch.baseOffset() + Varint.readInt(frame);"
with: "var offset = (int) batch.baseOffset() + Varint.readInt(frame);"
caughtBy: RecordCheck.fieldsInOrder
message: "an int is too small after two thousand million records"
breaks: "Same bytes. A value is encoded exactly as in Kafka and reads back unchanged. Null and empty are different values."
evidence: null
