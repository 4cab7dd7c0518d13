seen: "the commit is sent before the work, but nobody waits for it"
step: 2
file: Monitor.java
replace: "commitSync(records.nextOffsets());\n        records"
with: "commitAsync();\n        records"
caughtBy: MonitorCheck.repeatsNothing
message: "commitAsync does not wait"
breaks: "At most once. With atMostOnce, no reading is processed twice."
evidence: |
  With atMostOnce, a1, a2 and b1 are processed before the crash, and again by the next monitor.
