seen: "a partition has one reader, so each record of a poll is taken for new"
step: 3
file: Totals.java
replace: "record.offset() >= next"
with: "true"
caughtBy: TotalsCheck.slowConsumer
message: "not compared with the offset that the database has now"
breaks: "Exact totals. The database counts each record once."
evidence: |
  Each container has four readings, but its total is 6. The slow consumer has counted its poll, too.
