seen: "The retry is returned instead of the stored batch"
step: 3
file: Sequences.java
replace: ".findFirst()"
with: ".findFirst().map(stored -> batch)"
caughtBy: RetryCheck.repeats
message: "It gets the same one again"
