seen: "the offset is computed as an int"
step: 2
file: RecordReader.java
replace: "var offset = batch.baseOffset() + Varint.readInt(frame);"
with: "var offset = (int) batch.baseOffset() + Varint.readInt(frame);"
caughtBy: RecordCheck.fieldsInOrder
message: "an int is too small after two thousand million records"
breaks: "Same bytes. A value has the same bytes as in Kafka, and is read as it was written. Null is not empty."
evidence: null
