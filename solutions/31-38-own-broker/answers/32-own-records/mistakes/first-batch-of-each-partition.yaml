seen: "The first batch of each partition may exceed the limits"
task: may-send
replace: "atLeastOne && usedBytes == 0"
with: "usedBytes == 0"
message: "hundred partitions"
