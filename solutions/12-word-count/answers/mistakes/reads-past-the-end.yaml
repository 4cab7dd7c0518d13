seen: "the loop goes on while the position is at end, and waits for a record that nobody has written"
step: 2
file: ChangelogTable.java
replace: "consumer.position(partition) < end"
with: "consumer.position(partition) <= end"
caughtBy: TableCheck.readsAll
message: "you have read everything"
breaks: "The last record wins. A changelog record holds the complete new value."
evidence: null
