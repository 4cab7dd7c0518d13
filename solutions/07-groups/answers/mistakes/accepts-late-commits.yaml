seen: "the commit is accepted because the member is known; its generation is not compared"
step: 3
file: Fencing.java
replace: |
  var error = memberError(group, memberId, generation);
          return error == Errors.NONE && group.state() == State.COMPLETING_REBALANCE ? Errors.REBALANCE_IN_PROGRESS : error;
with: |
  var error = memberError(group, memberId, group.generation());
          return error == Errors.NONE && group.state() == State.COMPLETING_REBALANCE ? Errors.REBALANCE_IN_PROGRESS : error;
caughtBy: FencingCheck.lateCommits
message: "does not look at the generation"
breaks: "Old requests change nothing. A request from an old generation is rejected."
evidence: |
  The last request names an old generation, and the broker answers NONE: it has stored the offset. Compare --offsets.
