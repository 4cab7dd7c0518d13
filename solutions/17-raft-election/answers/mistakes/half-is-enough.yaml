seen: "votes.size() >= voterCount / 2"
step: 1
file: Election.java
replace: "votes.size() > voterCount / 2"
with: "votes.size() >= voterCount / 2"
caughtBy: VotesCheck.majority
message: "one vote of three counts"
breaks: "A majority. An epoch's controller has received votes from more than half of all brokers in that epoch."
evidence: |
  A broker is the controller as soon as it is a candidate. Only its own vote has been counted then.
