seen: "The limit holds for the first batch, too"
step: 3
file: Partition.java
replace: " || mayExceedLimit"
with: ""
caughtBy: LimitsCheck.limits
message: "asks for it for ever"
