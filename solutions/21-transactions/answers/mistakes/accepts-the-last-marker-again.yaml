seen: "only a smaller epoch counts as old"
step: 2
file: PartitionTransactions.java
replace: " || hasNextEpoch && isOpenIn(markerEpoch)"
with: ""
caughtBy: LateMarkerCheck.oldTransaction
message: "is not decided yet"
breaks: "All or nothing. What a program sends in one transaction is never partly committed and partly aborted."
