seen: "votes.size() >= voterCount / 2"
step: 1
file: Election.java
replace: "votes.size() > voterCount / 2"
with: "votes.size() >= voterCount / 2"
caughtBy: VotesCheck.majority
message: "That is one vote of three"
got: "epoch 1, votedId 1, hasWon true"
breaks: "A majority. The controller of an epoch has the votes of more than half of all brokers, given for this epoch."
evidence: |
  A broker is the controller as soon as it is a candidate. Only its own vote has been counted then.
