seen: "the offset is compared, but not locked"
step: 3
file: Totals.java
replace: "database.lockOffset("
with: "database.readOffset("
caughtBy: TotalsCheck.sameTime
message: "unless it is locked from the read until the write"
breaks: "Exact totals. The database counts each record once."
