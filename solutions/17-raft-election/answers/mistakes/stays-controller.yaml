seen: "a new epoch resets the vote, but not the votes that were received"
step: 1
file: Election.java
replace: |
  votedId = NOBODY;
              votes.clear();
with: |
  votedId = NOBODY;
caughtBy: VotesCheck.higherEpoch
message: "still count in epoch 5"
breaks: "A majority. The controller of an epoch has the votes of more than half of all brokers, given for this epoch."
