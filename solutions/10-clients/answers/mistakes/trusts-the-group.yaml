seen: "a partition has one reader, so each record of a poll is taken for new"
step: 3
file: Totals.java
replace: "record.offset() >= next"
with: "true"
caughtBy: TotalsCheck.slowConsumer
message: "Only b4 is new"
got: "{a=4, b=5, c=1}"
breaks: "Exact totals. The database counts each record once."
evidence: |
  Each container has four readings, but its total is 6. The slow consumer has counted its poll, too.
