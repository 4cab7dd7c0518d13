seen: "a candidate keeps the votes of its last epoch"
step: 1
file: Election.java
replace: "observeEpoch(epoch + 1);"
with: "epoch++;"
caughtBy: VotesCheck.higherEpoch
message: "becomeCandidate() keeps the votes"
breaks: "A majority. An epoch's controller has received votes from more than half of all brokers in that epoch."
