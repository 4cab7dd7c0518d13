seen: "the offset is compared, but not locked"
step: 3
file: Totals.java
replace: "database.lockOffset("
with: "database.readOffset("
caughtBy: TotalsCheck.sameTime
message: "Lock it when you read it"
breaks: "Exact totals. The database counts each record once."
