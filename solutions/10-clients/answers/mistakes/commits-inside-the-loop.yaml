seen: "commitSync() after each record, as if it committed only this record"
step: 2
file: Monitor.java
replace: "try {\n            records.forEach(record -> work.process(record.value()));"
with: "try {\n            records.forEach(record -> { work.process(record.value()); consumer.commitSync(); });"
caughtBy: MonitorCheck.skipsNothing
message: "commits all records of the poll"
breaks: "At least once. With atLeastOnce, no reading is skipped."
evidence: |
  With atLeastOnce, neither the monitor that crashes nor the next one processes b2, c1 and c2.
