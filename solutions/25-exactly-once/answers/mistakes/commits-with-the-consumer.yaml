seen: "the offsets are committed as in lab 24, after the transaction"
step: 1
file: ExactlyOnce.java
replace: "producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());\n        producer.commitTransaction();"
with: "producer.commitTransaction();\n        consumer.commitSync(offsets);"
caughtBy: ExactlyOnceCheck.sendsOffsets
message: "not part of the transaction"
breaks: "Together. A turn's output, state changes and offsets are committed together or not at all."
evidence: |
  The totals 100 and 200 are both committed, for one reading. The first turn was committed without its offset, so it was
  repeated.
