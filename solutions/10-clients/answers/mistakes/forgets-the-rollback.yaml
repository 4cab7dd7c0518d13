seen: "an exception is expected to end the transaction"
step: 3
file: Totals.java
replace: "database.rollback();"
with: ""
caughtBy: TotalsCheck.rollsBack
message: "An exception does not end a transaction"
got: "{a=4, b=3, c=1}"
breaks: "Exact totals. The database counts each record once."
