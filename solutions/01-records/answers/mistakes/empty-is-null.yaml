seen: "empty keys and values were returned as null (librdkafka, issue 1386)"
step: 2
file: RecordReader.java
replace: "return length == -1 ? null"
with: "return length <= 0 ? null"
caughtBy: RecordCheck.nulls
message: "The length -1 means null, and 0 means empty"
breaks: "Same bytes. A value has the same bytes as in Kafka, and is read as it was written. Null is not empty."
evidence: null
