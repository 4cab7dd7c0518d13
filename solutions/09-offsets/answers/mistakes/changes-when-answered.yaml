seen: "the map changes when the log answers, too; a late answer sets a newer offset back"
step: 1
file: CommittedOffsets.java
replace: |
  log.append(groupId, records, then);
with: |
  log.append(groupId, records, error -> {
              if (error == Errors.NONE) {
                  records.forEach(this::replay);
              }
              then.accept(error);
          });
caughtBy: CommittedOffsetsCheck.changesOnlyInReplay
message: "do not change the offsets when the log answers"
breaks: "All from the log. A coordinator that has read the same records as another one has the same offsets."
