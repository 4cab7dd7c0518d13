seen: "the attempts are counted, but there is no dead letter queue"
step: 2
file: Monitor.java
replace: "try {\n            records.forEach(record -> work.process(record.value()));"
with: "try {\n            for (var record : records) {\n                for (int attempt = 1; attempt <= 3; attempt++) {\n                    try {\n                        work.process(record.value());\n                        break;\n                    } catch (RuntimeException e) {\n                        System.err.println(e);\n                    }\n                }\n            }"
caughtBy: MonitorCheck.readsAgain
message: "Counting attempts belongs in the work"
breaks: "At least once. With atLeastOnce, no reading is skipped."
evidence: null
