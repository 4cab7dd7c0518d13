seen: "github.com/apache/kafka/pull/4901: a proposal to restore a store until poll() returns nothing"
step: 2
file: ChangelogTable.java
replace: |-
  while (consumer.position(partition) < end) {
              consumer.poll(POLL).forEach(change -> apply(table, change));
          }
with: |-
  for (var changes = consumer.poll(POLL); !changes.isEmpty(); changes = consumer.poll(POLL)) {
              changes.forEach(change -> apply(table, change));
          }
caughtBy: TableCheck.readsToTheEnd
message: "the loop ends at an empty poll"
breaks: "The last record wins. A changelog record holds the complete new value."
evidence: null
