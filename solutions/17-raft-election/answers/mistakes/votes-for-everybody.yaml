seen: "whoever asks in the current epoch gets a vote, because nothing is remembered until somebody has won"
step: 1
file: Election.java
replace: "if (candidateEpoch == epoch && votedId == NOBODY) {"
with: "if (candidateEpoch == epoch) {"
caughtBy: VotesCheck.twoControllers
message: "has voted for"
breaks: "One vote. A broker votes for at most one candidate per epoch, even if it restarts in between."
evidence: |
  One broker gives its vote to both candidates, in the same epoch.
