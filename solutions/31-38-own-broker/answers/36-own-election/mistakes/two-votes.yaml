seen: "Every candidate gets the vote"
task: vote
replace: "votedFor == Cluster.NOBODY"
with: "votedFor != self"
message: "would both have a majority"
