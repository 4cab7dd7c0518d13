seen: "COORDINATOR_LOAD_IN_PROGRESS for every partition that was not read, even those of other brokers"
step: 3
file: Availability.java
replace: "return Errors.NOT_COORDINATOR;"
with: "return Errors.COORDINATOR_LOAD_IN_PROGRESS;"
caughtBy: AvailabilityCheck.notCoordinator
message: "counts as one that it still reads"
breaks: "Read first. A new coordinator answers only after it has read all the records in its partition."
