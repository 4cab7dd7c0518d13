seen: "the totals and the offset have a transaction each"
step: 3
file: Totals.java
replace: "database.writeOffset("
with: "database.commit(); database.writeOffset("
caughtBy: TotalsCheck.crashes
message: "a commit between a count and its offset"
got: "{a=3, b=2, c=1}"
breaks: "Exact totals. The database counts each record once."
