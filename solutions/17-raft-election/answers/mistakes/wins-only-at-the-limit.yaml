seen: "== in place of >: the vote of the third broker undoes the win"
step: 1
file: Election.java
replace: "votes.size() > voterCount / 2"
with: "votes.size() == voterCount / 2 + 1"
caughtBy: VotesCheck.majority
message: "only the smallest majority"
breaks: "Elections end. If a majority of the brokers can talk to each other, one of them soon becomes the controller."
