seen: "A topic with 0 partitions is accepted"
step: 3
file: Topics.java
replace: "count < 1"
with: "count < 0"
caughtBy: CreateCheck.refused
message: "at least one partition"
