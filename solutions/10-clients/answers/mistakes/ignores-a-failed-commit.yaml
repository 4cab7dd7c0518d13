seen: "a commit that has failed is ignored, and the work is done all the same"
step: 2
file: Monitor.java
replace: "consumer.commitSync(records.nextOffsets());\n        records.forEach("
with: "try {\n            consumer.commitSync(records.nextOffsets());\n        } catch (org.apache.kafka.clients.consumer.CommitFailedException e) {\n            System.err.println(e);\n        }\n        records.forEach("
caughtBy: MonitorCheck.commitFails
message: "the work is done although the commit has failed"
breaks: "At most once. With atMostOnce, no reading is processed twice."
evidence: null
