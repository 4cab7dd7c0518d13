seen: "each vote that arrives is counted, whatever its epoch"
step: 1
file: Election.java
replace: |
  if (votedEpoch == epoch) {
              votes.add(voterId);
          }
with: |
  votes.add(voterId);
caughtBy: VotesCheck.late
message: "counts a vote for an older epoch"
breaks: "A majority. An epoch's controller has received votes from more than half of all brokers in that epoch."
evidence: |
  The controller has won with a vote for an older epoch. In its own epoch, only one broker has voted for it.
