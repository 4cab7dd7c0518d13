seen: "a candidate counts its own vote, but does not note that it has given it"
step: 1
file: Election.java
replace: |
  votedId = nodeId;
          votes.add(nodeId);
with: |
  votes.add(nodeId);
caughtBy: VotesCheck.majority
message: "does not set votedId"
breaks: "One vote. A broker votes for at most one candidate per epoch, even if it restarts in between."
evidence: |
  A candidate has its own vote, and gives one to the other candidate, too.
