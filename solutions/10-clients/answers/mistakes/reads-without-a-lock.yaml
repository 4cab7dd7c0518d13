seen: "the offset is compared, but not locked"
step: 3
file: Totals.java
replace: "database.lockOffset("
with: "database.readOffset("
caughtBy: TotalsCheck.sameTime
message: "Lock it when you read it"
got: "{a=5, b=3, c=1}"
breaks: "Exact totals. The database counts each record once."
