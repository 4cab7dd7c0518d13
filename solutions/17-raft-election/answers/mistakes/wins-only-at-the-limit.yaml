seen: "== in place of >: the vote of the third broker ends the victory"
step: 1
file: Election.java
replace: "votes.size() > voterCount / 2"
with: "votes.size() == voterCount / 2 + 1"
caughtBy: VotesCheck.majority
message: "One vote more takes nothing away"
got: "epoch 1, votedId 1, hasWon false"
breaks: "It ends. If a majority can talk to each other, one of them becomes the controller soon."
