seen: "`then` is passed to the log, and called at the end of commit, too"
step: 1
file: CommittedOffsets.java
replace: |
  log.append(groupId, records, then);
with: |
  log.append(groupId, records, then);
          then.accept(Errors.NONE);
caughtBy: CommittedOffsetsCheck.answers
message: "Do not call `then` yourself"
breaks: "Store, then answer. A commit is answered with NONE only when its records are stored on enough brokers."
