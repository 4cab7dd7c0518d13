seen: "A node that has voted for another waits for it forever"
task: check-timer
replace: "role != Role.LEADER"
with: "role != Role.LEADER && (votedFor == Cluster.NOBODY || votedFor == self)"
message: "If no node acts"
