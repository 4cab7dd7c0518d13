seen: "Commits do not go through the journal"
step: 1
file: Broker.java
replace: "OFFSET_COMMIT -> cluster.commit(request);"
with: "OFFSET_COMMIT -> state.apply(request);"
caughtBy: OffsetsCheck.committed
message: "after a kill"
