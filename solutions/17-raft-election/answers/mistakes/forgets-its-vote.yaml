seen: "the vote begins as NOBODY in the constructor, as it does in each new epoch"
step: 1
file: Election.java
replace: "this.votedId = votedId;"
with: "this.votedId = NOBODY;"
caughtBy: VotesCheck.keepsItsVote
message: "does not keep the saved vote"
breaks: "One vote. A broker votes for at most one candidate per epoch, even if it restarts in between."
evidence: |
  One broker gives its vote to a candidate, restarts, and gives it to another candidate of the same epoch.
