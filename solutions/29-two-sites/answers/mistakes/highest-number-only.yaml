seen: "a reading below the highest number counts as a duplicate"
step: 3
file: Monitor.java
replace: "if (below != null && number <= below.getValue()) {"
with: "if (!ranges.isEmpty() && number <= ranges.lastEntry().getValue()) {"
caughtBy: MonitorCheck.outOfOrder
message: "only the highest number is remembered"
breaks: "Once. The monitor's results do not depend on how often or in which order readings arrive."
evidence: |
  Five different readings arrive, and the count is 3.
