seen: "endOf returns the epoch that was asked for, even if the log does not have it"
step: 1
file: LeaderEpochs.java
replace: "return new EpochEnd(found, first.baseOffset());"
with: "return new EpochEnd(epoch, first.baseOffset());"
caughtBy: LeaderEpochsCheck.endOfUnknownEpoch
message: "the epoch that was asked for"
breaks: "The list is complete. It holds the first batch of each epoch in the log, and nothing else."
