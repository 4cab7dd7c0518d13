seen: "a map from the epoch to its batch, with put for each batch"
step: 1
file: LeaderEpochs.java
replace: "if (firstBatches.isEmpty() || firstBatches.get(firstBatches.size() - 1).epoch() < batch.epoch()) {"
with: "if (firstBatches.removeIf(first -> first.epoch() == batch.epoch()) || true) {"
caughtBy: LeaderEpochsCheck.first
message: "replaces the earlier one"
breaks: "The list is complete. It holds the first batch of each epoch in the log, and nothing else."
