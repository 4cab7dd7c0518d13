seen: "append, and then the member is answered, as if append waited"
step: 1
file: CommittedOffsets.java
replace: |
  log.append(groupId, records, then);
with: |
  log.append(groupId, records, ignored -> {});
          then.accept(Errors.NONE);
caughtBy: CommittedOffsetsCheck.answers
message: "Do not call `then` yourself"
breaks: "Store, then answer. A commit is answered with NONE only when its records are stored on enough brokers."
evidence: |
  The log has rejected the offset 300, but the broker has answered NONE. The group does not know that its offset is still 200.
