seen: "the loop ends when the position is exactly end; if another program adds a record, it never ends"
step: 2
file: ChangelogTable.java
replace: "consumer.position(partition) < end"
with: "consumer.position(partition) != end"
caughtBy: TableCheck.addedMeanwhile
message: "The position can be greater than `end`"
breaks: "The last record wins. A changelog record holds the complete new value."
evidence: null
