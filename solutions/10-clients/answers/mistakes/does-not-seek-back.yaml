seen: "records that are not committed are expected in the next poll"
step: 2
file: Monitor.java
replace: "consumer.seek(partition, records.records(partition).get(0).offset());"
with: ""
caughtBy: MonitorCheck.readsAgain
message: "each position is still at the end of the poll"
breaks: "At least once. With atLeastOnce, no reading is skipped."
evidence: |
  After the work has thrown, b1, b2, c1 and c2 are never processed.
