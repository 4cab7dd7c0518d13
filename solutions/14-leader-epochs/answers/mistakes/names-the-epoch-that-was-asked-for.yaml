seen: "endOf returns the epoch of the question, also if the log does not have it"
step: 1
file: LeaderEpochs.java
replace: "return new EpochEnd(found, first.baseOffset());"
with: "return new EpochEnd(epoch, first.baseOffset());"
caughtBy: LeaderEpochsCheck.endOfUnknownEpoch
message: "the epoch of the question"
breaks: "The list is complete. It has the first batch of each epoch in the log, and nothing else."
