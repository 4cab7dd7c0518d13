seen: "a broker that leads the partition answers; whether it has read all records is not asked"
step: 3
file: Availability.java
replace: "return canAnswer ? Errors.NONE : Errors.COORDINATOR_LOAD_IN_PROGRESS;"
with: "return Errors.NONE;"
caughtBy: AvailabilityCheck.loading
message: "without waiting for loaded(p)"
breaks: "Read first. A new coordinator answers only after it has read all the records in its partition."
