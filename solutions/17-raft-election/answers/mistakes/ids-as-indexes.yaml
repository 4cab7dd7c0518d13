seen: "new boolean[voterCount + 1] for the votes, with the ids of the brokers as indexes"
step: 1
file: Election.java
replace: |
  votes.add(voterId);
          }
with: |
  (new boolean[voterCount + 1])[voterId] = true;
              votes.add(voterId);
          }
caughtBy: VotesCheck.majority
message: "Index 101 out of bounds"
breaks: "Elections end. If a majority of the brokers can talk to each other, one of them soon becomes the controller."
