seen: "an exception is expected to end the transaction"
step: 3
file: Totals.java
replace: "database.rollback();"
with: ""
caughtBy: TotalsCheck.rollsBack
message: "Only commit and rollback end a transaction"
breaks: "Exact totals. The database counts each record once."
