seen: "KAFKA-10706: an epoch without records stays at the end of the list"
step: 1
file: LeaderEpochs.java
replace: "first.baseOffset() >= endOffset"
with: "first.baseOffset() > endOffset"
caughtBy: LeaderEpochsCheck.forget
message: "begins exactly at endOffset"
breaks: "The list is complete. It holds the first batch of each epoch in the log, and nothing else."
