seen: "a timeout during the restore is logged, and the task starts all the same"
step: 2
file: Store.java
replace: "changelogs.replay(changelog, this::apply);"
with: "try {\n            changelogs.replay(changelog, this::apply);\n        } catch (org.apache.kafka.common.KafkaException e) {\n            System.err.println(e);\n        }"
caughtBy: StoreCheck.passesFailuresOn
message: "continues with half a table"
breaks: "Restored. A task has read its changelog before it processes a record."
