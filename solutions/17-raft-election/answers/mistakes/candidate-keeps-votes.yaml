seen: "a candidate keeps the votes of its last epoch"
step: 1
file: Election.java
replace: "observeEpoch(epoch + 1);"
with: "epoch++;"
caughtBy: VotesCheck.higherEpoch
message: "becomeCandidate() keeps the votes"
breaks: "A majority. The controller of an epoch has the votes of more than half of all brokers, given for this epoch."
