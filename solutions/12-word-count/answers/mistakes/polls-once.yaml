seen: "one poll, as if it returned the whole changelog"
step: 2
file: ChangelogTable.java
replace: |-
  while (consumer.position(partition) < end) {
              consumer.poll(POLL).forEach(change -> apply(table, change));
          }
with: "consumer.poll(POLL).forEach(change -> apply(table, change));"
caughtBy: TableCheck.readsAll
message: "you poll only once"
breaks: "The last record wins. A changelog record holds the complete new value."
evidence: null
