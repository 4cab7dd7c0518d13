seen: "the reading that arrives last is shown as the latest one"
step: 3
file: Monitor.java
replace: "next.number() > old.number() ? next : old"
with: "next"
caughtBy: MonitorCheck.latest
message: "need not be the one that was measured last"
got: "Optional[Reading[container=a, number=8, celsius=-18]]"
breaks: "Once. The monitor's results do not depend on how often or in which order readings arrive."
evidence: |
  a5 has arrived, but the latest reading is a3.
