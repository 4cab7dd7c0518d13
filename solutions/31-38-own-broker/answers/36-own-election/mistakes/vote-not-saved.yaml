seen: "The vote is changed without setVote"
task: vote
replace: "setVote(term, candidate);"
with: "votedFor = candidate;"
message: "setVote was not called"
