seen: "The first removal gives a second hanging member a new timeout"
task: expire
body: |
  var nowMs = State.nowMs();
  for (var member : List.copyOf(members.values())) {
      var isLate = phase != Phase.STABLE && nowMs > phaseBeganMs + member.request.rebalanceTimeoutMs();
      if (!member.isWaiting && (nowMs > member.sessionEndsAtMs || isLate)) {
          leave(member.id);
      }
  }
message: "the other removal has begun a new phase"
