# The pieces of lab 35, by step. labs/MAKING-A-LAB.md explains this file.

1:
  - name: phases
    file: Group.java
    from: "private final State state"
    to: "void enter("

  - name: groups-get-state
    file: GroupRequests.java
    from: "private final State state"
    to: "private Group group("
    replaces: |

      private Group group(String id) {
          return groups.computeIfAbsent(id, unknown -> new Group());
      }

  - name: broker-passes-state
    file: Broker.java
    from: "this.groups ="
    replaces: |
      this.groups = new GroupRequests();

  - name: has-rejoined
    file: Member.java
    from: "boolean hasRejoined"

  - name: join-waits
    file: Group.java
    from: "members.put(member.id"
    to: "waitWhile("
    replaces: |
      // For now, a new member replaces the old one.
      members.clear();
      members.put(member.id, member);
      beginGeneration();

  - name: wait-while
    file: Group.java
    from: "void waitWhile("

  - name: sync-waits
    file: Group.java
    from: "if (phase == Phase.SYNCING && member"
    to: "if (phase != Phase.STABLE"
    replaces: |
      storePlan(asked);

  - name: heartbeat-tells
    file: Group.java
    from: "if (phase == Phase.JOINING)"

  - name: leave-rebalances
    file: Group.java
    from: "members.remove(memberId)"
    to: "rebalance();"
    replaces: |
      members.remove(memberId);

  - name: rebalance
    file: Group.java
    from: "void rebalance()"
    task: true
    test: RebalanceTest
    alternative: |
      var missing = members.values().stream().filter(member -> !member.hasRejoined).count();
      if (members.isEmpty()) {
          enter(Phase.STABLE);
      } else if (missing == 0) {
          enter(Phase.SYNCING);
          members.forEach((id, member) -> member.hasRejoined = false);
          beginGeneration();
      } else if (phase != Phase.JOINING) {
          enter(Phase.JOINING);
      }

2:
  - name: session
    file: Member.java
    from: "boolean isWaiting"
    to: "long sessionEndsAtMs"

  - name: renew-session
    file: Member.java
    from: "void renewSession("

  - name: heartbeat-renews
    file: Group.java
    from: ".renewSession();"
    replaces: |
      requireMember(asked.memberId());

  - name: waiting-renews
    file: Group.java
    from: "member.isWaiting = true"
    to: "member.renewSession()"
    runs: true
    replaces: |
      while (mustWait.getAsBoolean() && members.containsKey(member.id)) {
          state.await(member.request.sessionTimeoutMs());
      }

  - name: phase-began
    file: Group.java
    from: "long phaseBeganMs"

  - name: note-phase-began
    file: Group.java
    from: "phaseBeganMs ="

  - name: is-empty
    file: Group.java
    from: "boolean isEmpty("

  - name: tick
    file: GroupRequests.java
    from: "void tick("

  - name: tick-interval
    file: State.java
    from: "long TICK_MS"

  - name: every-tick
    file: State.java
    from: "void everyTick("

  - name: start-ticks
    file: Broker.java
    from: "state.everyTick("

  - name: expire
    file: Group.java
    from: "void expireMembers("
    task: true
    test: ExpiryTest
    alternative: |
      var someoneLeft = members.values().removeIf(member -> {
          var deadlineMs = phase == Phase.STABLE ? member.sessionEndsAtMs
              : Math.min(member.sessionEndsAtMs, phaseBeganMs + member.request.rebalanceTimeoutMs());
          return !member.isWaiting && State.nowMs() >= deadlineMs;
      });
      if (someoneLeft) {
          rebalance();
      }

3:
  - name: require-generation
    file: Group.java
    from: "void requireGeneration("

  - name: fence-sync
    file: Group.java
    from: "requireGeneration(asked.generationId());"

  - name: fence-heartbeat
    file: Group.java
    from: "requireMember(asked.memberId()).renewSession()"
    to: "requireGeneration("
    replaces: |
      requireMember(asked.memberId()).renewSession();

  - name: fence-commit
    file: GroupRequests.java
    from: "ApiMessage commit("

  - name: groups-get-cluster
    file: GroupRequests.java
    from: "private final SingleNode cluster"
    to: "GroupRequests(State"
    replaces: |

      GroupRequests(State state) {
          this.state = state;
      }

  - name: broker-passes-cluster
    file: Broker.java
    from: "this.groups ="
    replaces: |
      this.groups = new GroupRequests(state);

  - name: handle-commit
    file: Broker.java
    from: "case OFFSET_COMMIT"
    replaces: |
      case OFFSET_COMMIT -> cluster.commit(request);

  - name: describe
    file: Group.java
    from: "DescribedGroup describe("

  - name: group-ids
    file: Offsets.java
    from: "groupIds()"

  - name: list-and-describe
    file: GroupRequests.java
    from: "ListGroupsResponseData list("
    to: "DescribeGroupsResponseData describe("

  - name: offer-tools
    file: Versions.java
    from: "LIST_GROUPS"
    to: "DESCRIBE_GROUPS"

  - name: handle-tools
    file: Broker.java
    from: "case LIST_GROUPS"
    to: "case DESCRIBE_GROUPS"

  - name: right-to-commit
    file: Group.java
    from: "void requireRightToCommit("
    task: true
    test: ZombieTest
    alternative: |
      if (members.containsKey(memberId)) {
          if (memberGeneration != generation) {
              throw Errors.ILLEGAL_GENERATION.exception();
          }
          members.get(memberId).renewSession();
      } else if (!(isEmpty() && memberGeneration == -1)) {
          throw Errors.UNKNOWN_MEMBER_ID.exception();
      }
