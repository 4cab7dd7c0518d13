seen: "The first batch of each partition may exceed the limits"
step: 3
file: Partition.java
replace: "atLeastOne && usedBytes == 0"
with: "usedBytes == 0"
caughtBy: LimitsCheck.limits
message: "first batch of the whole response"
