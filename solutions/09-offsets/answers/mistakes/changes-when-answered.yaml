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
breaks: "Everything comes from the log. Two coordinators that have read the same records have the same offsets."
