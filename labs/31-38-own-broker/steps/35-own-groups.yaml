lab: "35"
name: own-groups
title: Consumers that share
packageName: ownbroker
minutes: 200
taskMinutes: 110
learn: rebalance a group, detect dead members, and run Kafka Streams
moment: The word count from lab 12 runs on your broker.

steps:
  - number: 1
    title: Rebalance
    kind: core
    minutes: 80
    taskMinutes: 40
    file: Group.java
    hints:
      - level: question
        text: |
          A new member has sent JoinGroup. You can't contact the existing members, because a broker only answers requests. How do
          they find out?
      - level: idea
        text: |
          A group is in one of three phases. In JOINING, heartbeats get REBALANCE_IN_PROGRESS, and each JoinGroup waits until
          every member has sent one. In SYNCING, each SyncGroup waits until the leader has sent the plan. After that, the group is
          STABLE. Both waits work like the one in your Fetch. A generation uses a protocol that all members support, so reject a
          member that has none in common with the others.
      - level: code
        text: |
          join:   if (no protocol of the request is known to all other members) throw INCONSISTENT_GROUP_PROTOCOL
                  member.request = request;  member.hasRejoined = true;  oldGeneration = generation;
                  rebalance();  while (generation == oldGeneration) wait();
          leave:  remove the member;  rebalance();
          enter:  phase = next;  phaseBeganMs = now();  notifyAll();
          rebalance:
                  if (phase != JOINING) enter(JOINING);
                  if (there are members, and all have rejoined) {
                      begin the next generation as in lab 34;  clear each hasRejoined;  enter(SYNCING);
                  }
          sync:   if (member is the leader && phase == SYNCING) { store the plan;  enter(STABLE); }
                  while (phase == SYNCING && the generation is still that of the request) wait();
                  if (phase != STABLE || the generation has changed) throw REBALANCE_IN_PROGRESS

  - number: 2
    title: Notice the dead
    kind: core
    minutes: 50
    taskMinutes: 30
    file: Group.java, State.java
    hints:
      - level: question
        text: |
          A member has died, and all the others are waiting in JoinGroup, so no more requests will arrive. Which thread notices?
      - level: idea
        text: |
          Have a timer check all members ten times a second. Remove a member if it has been silent for its session timeout, or if
          a rebalance has waited for it longer than the rebalance timeout. Never remove a member while you are holding its
          request. Removal works just like LeaveGroup.
      - level: code
        text: |
          each request of a member, and the end of each wait:   member.sessionEndsAtMs = now() + sessionTimeoutMs;
          the timer:  var expired = a list of the members with !member.isWaiting && (now() > member.sessionEndsAtMs
                              || phase != STABLE && now() > phaseBeganMs + its rebalanceTimeoutMs);
                      for (var member : expired) leave(member);          // only now, because leave can begin a new phase

  - number: 3
    title: Refuse the late
    kind: core
    minutes: 45
    taskMinutes: 25
    file: GroupRequests.java, Group.java
    hints:
      - level: question
        text: |
          A consumer was paused for a minute, and its partition has a new owner. Now it commits. What in its request gives it
          away?
      - level: idea
        text: |
          Check the member id and the generation before you write the commit to your file, not when you replay it. Generation -1
          means that the consumer isn't a member of the group; let it commit if the group has no members.
      - level: code
        text: |
          if (generation >= 0 || !members.isEmpty()) {
              if (!members.containsKey(memberId)) throw Errors.UNKNOWN_MEMBER_ID.exception();
              renew the member's session;
              if (generation != this.generation) throw Errors.ILLEGAL_GENERATION.exception();
          }
