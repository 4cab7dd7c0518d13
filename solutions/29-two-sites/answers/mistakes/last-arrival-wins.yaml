seen: "the reading that arrives last is shown as the latest one"
step: 3
file: Monitor.java
replace: "next.number() > old.number() ? next : old"
with: "next"
caughtBy: MonitorCheck.latest
message: "each new reading replaces the latest one"
breaks: "Once. The monitor's results do not depend on how often or in which order readings arrive."
evidence: |
  a5 has arrived, but the latest reading is a3.
