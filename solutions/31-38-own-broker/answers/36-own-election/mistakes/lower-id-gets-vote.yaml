seen: "A candidate gives its vote to a rival with a lower id"
task: vote
replace: "votedFor == Cluster.NOBODY"
with: "votedFor == Cluster.NOBODY || role == Role.CANDIDATE && candidate < self"
message: "two leaders"
