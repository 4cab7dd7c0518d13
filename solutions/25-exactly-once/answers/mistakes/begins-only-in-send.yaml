seen: "each turn is expected to have a result"
step: 1
file: ExactlyOnce.java
replace: "beginIfNeeded();\n        producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());"
with: "producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());"
caughtBy: ExactlyOnceCheck.sendsOffsets
message: "commit is called without a send"
breaks: "Together. A turn's output, state changes and offsets are committed together or not at all."
evidence: null
