seen: "Commits do not go through the journal"
step: 1
file: GroupRequests.java
replace: "return cluster.commit(request);"
with: "return state.apply(request);"
caughtBy: OffsetsCheck.committed
message: "after a kill"
