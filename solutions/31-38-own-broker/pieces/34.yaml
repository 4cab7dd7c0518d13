# The pieces of lab 34, by step. labs/MAKING-A-LAB.md explains this file.

1:
  - name: offer-offsets
    file: Versions.java
    from: "FIND_COORDINATOR"
    to: "OFFSET_FETCH"

  - name: find-coordinator
    file: MetadataRequests.java
    from: "FindCoordinatorResponseData findCoordinator("

  - name: handle-find-coordinator
    file: Broker.java
    from: "case FIND_COORDINATOR"
    runs: true

  - name: offsets
    file: Offsets.java

  - name: commit
    file: Offsets.java
    from: "OffsetCommitResponseData commit("
    to: "OffsetCommitResponsePartition commitOne("

  - name: state-has-offsets
    file: State.java
    from: "new Offsets(topics)"
    to: "Offsets offsets()"

  - name: apply-commit
    file: State.java
    from: "case OFFSET_COMMIT"

  - name: handle-commit
    file: Broker.java
    from: "case OFFSET_COMMIT"
    runs: true

  - name: fetch
    file: Offsets.java
    from: "OffsetFetchResponseData fetch("

  - name: partitions-of
    file: Offsets.java
    from: ">> partitionsOf("

  - name: handle-fetch
    file: Broker.java
    from: "case OFFSET_FETCH"

  - name: forget
    file: Offsets.java
    from: "void forgetDeletedTopics("

  - name: delete-forgets
    file: State.java
    from: "case DELETE_TOPICS"
    replaces: |
      case DELETE_TOPICS -> topics.delete(request);

  - name: fetch-one
    file: Offsets.java
    from: "OffsetFetchResponsePartition fetchOne("
    task: true
    test: CommittedOffsetTest
    alternative: |
      var last = committed.getOrDefault(key, new OffsetCommitRequestPartition().setCommittedOffset(-1));
      return new OffsetFetchResponsePartition().setPartitionIndex(key.partition())
          .setCommittedOffset(last.committedOffset()).setMetadata(last.committedMetadata());

2:
  - name: member
    file: Member.java

  - name: group
    file: Group.java

  - name: join
    file: Group.java
    from: "JoinGroupResponseData join("
    to: "Optional<String> sharedProtocol("

  - name: group-requests
    file: GroupRequests.java

  - name: offer-groups
    file: Versions.java
    from: "JOIN_GROUP"
    to: "LEAVE_GROUP"

  - name: broker-has-groups
    file: Broker.java
    from: "private final GroupRequests groups"

  - name: broker-makes-groups
    file: Broker.java
    from: "this.groups ="

  - name: handle-join
    file: Broker.java
    from: "case JOIN_GROUP"

  - name: sync
    file: Group.java
    from: "byte[] sync("
    to: "void storePlan("

  - name: pass-sync
    file: GroupRequests.java
    from: "SyncGroupResponseData sync("

  - name: handle-sync
    file: Broker.java
    from: "case SYNC_GROUP"

  - name: begin-generation
    file: Group.java
    from: "void beginGeneration("
    task: true
    test: GenerationTest
    alternative: |
      var all = new java.util.ArrayList<>(members.values());
      var newestWish = sharedProtocol(all.get(all.size() - 1).request).get();
      var common = new JoinGroupResponseData()
          .setGenerationId(++generation).setLeader(all.get(0).id).setProtocolName(newestWish);
      members.forEach((id, member) -> {
          member.response = common.duplicate().setMemberId(id);
          member.assignment = new byte[0];
          all.get(0).response.members().add(member.subscription(newestWish));
      });

3:
  - name: heartbeat-and-leave
    file: Group.java
    from: "void heartbeat("
    to: "void leave("

  - name: pass-heartbeat-and-leave
    file: GroupRequests.java
    from: "HeartbeatResponseData heartbeat("
    to: "LeaveGroupResponseData leave("

  - name: handle-heartbeat-and-leave
    file: Broker.java
    from: "case HEARTBEAT"
    to: "case LEAVE_GROUP"
