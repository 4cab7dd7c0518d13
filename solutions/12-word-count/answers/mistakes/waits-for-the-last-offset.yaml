seen: "the loop waits for the record before end, which compaction may have removed"
step: 2
file: ChangelogTable.java
replace: |-
  while (consumer.position(partition) < end) {
              consumer.poll(POLL).forEach(change -> apply(table, change));
          }
with: |-
  long last = -1;
          while (last < end - 1) {
              for (var change : consumer.poll(POLL)) {
                  apply(table, change);
                  last = change.offset();
              }
          }
caughtBy: TableCheck.lastOffsetWithoutRecord
message: "Some offsets have no record"
breaks: "The last record wins. A changelog record holds the complete new value."
evidence: null
