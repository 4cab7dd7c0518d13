seen: "an offset in an int"
step: 1
file: LeaderEpochs.java
replace: "return new EpochEnd(found, logEndOffset);"
with: "return new EpochEnd(found, (int) logEndOffset);"
caughtBy: LeaderEpochsCheck.far
message: "cast to int"
breaks: "The list is complete. It holds the first batch of each epoch in the log, and nothing else."
