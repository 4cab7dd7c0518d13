seen: "putIfAbsent instead of put: the table has the oldest count of each word"
step: 2
file: ChangelogTable.java
replace: "table.put(change.key(), change.value());"
with: "table.putIfAbsent(change.key(), change.value());"
caughtBy: TableCheck.lastOneWins
message: "you keep the first value"
breaks: "The last record wins. A changelog record holds the complete new value."
evidence: |
  The last record of "storm" in the changelog says 3, but the restored table says 1. This is the value of the first record.
