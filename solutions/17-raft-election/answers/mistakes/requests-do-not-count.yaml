seen: "vote() compares the epochs, but does not go to the higher one"
step: 1
file: Election.java
replace: "observeEpoch(candidateEpoch);"
with: "observeEpoch(epoch);"
caughtBy: VotesCheck.higherEpoch
message: "does not go to the epoch of the candidate"
breaks: "Elections end. If a majority of the brokers can talk to each other, one of them soon becomes the controller."
