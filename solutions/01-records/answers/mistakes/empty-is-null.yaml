seen: "empty keys and values were returned as null (librdkafka, issue 1386)"
step: 2
file: RecordReader.java
replace: "return length == -1 ? null"
with: "return length <= 0 ? null"
caughtBy: RecordCheck.nulls
message: "the length 0 is treated as null"
breaks: "Same bytes. A value is encoded exactly as in Kafka and reads back unchanged. Null and empty are different values."
evidence: |
  The producer has written an empty value for c-2, and the code reads null. These are different things: the length 0 means empty, and -1 means null.
