seen: "offsets that the group rejects are ignored, as in lab 24"
step: 1
file: ExactlyOnce.java
replace: "producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());"
with: "try {\n            producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());\n        } catch (org.apache.kafka.clients.consumer.CommitFailedException e) {\n            System.err.println(e);\n        }"
caughtBy: ExactlyOnceCheck.passesFailureOn
message: "the engine must not continue"
breaks: "Together. A turn's output, state changes and offsets are committed together or not at all."
