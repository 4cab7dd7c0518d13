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
    to: "OffsetFetchResponsePartition fetchOne("

  - name: partitions-of
    file: Offsets.java
    from: ">> partitionsOf("

  - name: handle-fetch
    file: Broker.java
    from: "case OFFSET_FETCH"
    runs: true

  - name: forget
    file: Offsets.java
    from: "void forgetDeletedTopics("

  - name: delete-forgets
    file: State.java
    from: "case DELETE_TOPICS"
    replaces: |
      case DELETE_TOPICS -> topics.delete(request);

2:
  - name: member
    file: Member.java

  - name: group
    file: Group.java

  - name: join
    file: Group.java
    from: "JoinGroupResponseData join("
    to: "Optional<String> sharedProtocol("

  - name: begin-generation
    file: Group.java
    from: "void beginGeneration("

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
    runs: true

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
