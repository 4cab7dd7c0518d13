seen: "the totals and the offset have a transaction each"
step: 3
file: Totals.java
replace: "database.writeOffset("
with: "database.commit(); database.writeOffset("
caughtBy: TotalsCheck.crashes
message: "a commit between a count and its offset"
breaks: "Exact totals. The database counts each record once."
