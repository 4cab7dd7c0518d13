seen: "every older epoch of a member is accepted"
step: 3
file: CommitFencing.java
replace: "epoch < memberEpoch && hasKeptAll"
with: "epoch < memberEpoch"
caughtBy: CommitFencingCheck.lost
message: "each older epoch is accepted"
breaks: "Late commits change nothing. A commit with an old epoch is rejected if the partition has had another owner since."
evidence: |
  a commits partition 5 with epoch 2 after b has received it, and the response is NONE.
