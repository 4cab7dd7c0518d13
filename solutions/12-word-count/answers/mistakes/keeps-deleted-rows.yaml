seen: "github.com/compstak/KafkaStreams4s/pull/19: tombstones were handled wrongly"
step: 2
file: ChangelogTable.java
replace: |-
  if (change.value() == null) {
              table.remove(change.key());
          } else {
              table.put(change.key(), change.value());
          }
with: "table.put(change.key(), change.value());"
caughtBy: TableCheck.nullRemoves
message: "a row with the value null is not the same as no row"
breaks: "The last record wins. A changelog record holds the complete new value."
evidence: null
