seen: "an int that grows with each vote, instead of a set of voters"
step: 1
file: Election.java
replace: "votes.add(voterId);"
with: "votes.add(voterId + 100 * votes.size());"
caughtBy: VotesCheck.majority
message: "counted twice"
breaks: "A majority. An epoch's controller has received votes from more than half of all brokers in that epoch."
