seen: "each marker needs a larger epoch of the coordinator"
step: 2
file: PartitionTransactions.java
replace: "markerCoordinatorEpoch < coordinatorEpoch"
with: "markerCoordinatorEpoch <= coordinatorEpoch"
caughtBy: LateMarkerCheck.accepted
message: "an equal epoch of the coordinator counts as old"
breaks: "Transactions end. A decided transaction gets a marker in every partition it has written to."
