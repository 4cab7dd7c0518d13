seen: "acknowledgements are applied until one is refused"
step: 1
file: InFlightRecords.java
replace: "return false;"
with: "changed.forEach(this::put); return false;"
caughtBy: InFlightRecordsCheck.allOrNothing
message: "are already changed"
breaks: "All or nothing. If acknowledgements are rejected, no record changes."
