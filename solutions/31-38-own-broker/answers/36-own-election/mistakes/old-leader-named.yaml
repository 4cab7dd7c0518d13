seen: "A candidate still names the silent leader"
task: check-timer
replace: "become(Role.CANDIDATE, Cluster.NOBODY);"
with: "role = Role.CANDIDATE;"
message: "silent node 2"
