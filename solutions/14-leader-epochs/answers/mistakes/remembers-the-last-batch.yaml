seen: "a map from the epoch to its batch, with put for each batch"
step: 1
file: LeaderEpochs.java
replace: "if (firstBatches.isEmpty() || firstBatches.get(firstBatches.size() - 1).epoch() < batch.epoch()) {"
with: "if (firstBatches.removeIf(first -> first.epoch() == batch.epoch()) || true) {"
caughtBy: LeaderEpochsCheck.first
message: "An epoch begins with its first batch"
got: "[Batch[epoch=1, baseOffset=10, lastOffset=19], Batch[epoch=3, baseOffset=25, lastOffset=29], Batc..."
breaks: "The list is complete. It has the first batch of each epoch in the log, and nothing else."
