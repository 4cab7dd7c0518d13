seen: "A candidate keeps its vote free"
task: check-timer
replace: "term + 1, self"
with: "term + 1, Cluster.NOBODY"
message: "counts its own vote"
