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
breaks: "A majority. An epoch's controller has received votes from more than half of all brokers in that epoch."
