lab: "34"
name: own-offsets
title: A group of one
packageName: ownbroker
minutes: 150
taskMinutes: 85
learn: "keep the offsets of a group, and let one consumer join it"
moment: "An unmodified consumer commits, your broker is killed, and the next consumer continues there."

steps:
  - number: 1
    title: Remember offsets
    kind: core
    minutes: 50
    taskMinutes: 20
    file: Offsets.java, State.java
    hints:
      - level: question
        text: |
          A commit must survive a kill. What do you already have that survives one?
      - level: idea
        text: |
          A commit is a third kind of change, beside CreateTopics and Produce, and takes the same path through your file. Its state is a map from group, topic
          and partition to the offset. OffsetFetch without a list of topics asks for all keys of its group. FindCoordinator names your own broker.
      - level: code
        text: |
          FindCoordinator:  new FindCoordinatorResponseData().setNodeId(id).setHost(host).setPort(port)
          OffsetCommit:     offsets.put(new Key(groupId, topic.name(), partition.partitionIndex()), partition.committedOffset())
          OffsetFetch:      new OffsetFetchResponsePartition().setPartitionIndex(index).setCommittedOffset(offsets.getOrDefault(key, -1L))
                            for the partitions in request.topics(), or, if that is null, for all keys of the group

  - number: 2
    title: Let one consumer join
    kind: core
    minutes: 55
    taskMinutes: 30
    file: Group.java, Member.java
    hints:
      - level: question
        text: |
          JoinGroup and SyncGroup carry bytes that you need not understand. Who writes them, and who must get them?
      - level: idea
        text: |
          In JoinGroup, give a member without an id a new one, and refuse an id that you do not know. Make it the leader, choose one of its protocols, and send it
          the metadata of that one back as the list of members. Keep all its protocols: in lab 35, you need one that each member has.
          Its SyncGroup then has one assignment for each member id. Return the one for its own id.
      - level: code
        text: |
          var protocol = the first of request.protocols() for which each member has protocols().find(name) != null;
          new JoinGroupResponseData().setGenerationId(++generation).setProtocolName(protocol.name()).setMemberId(id).setLeader(id)
              .setMembers(List.of(new JoinGroupResponseMember().setMemberId(id).setMetadata(protocol.metadata())))
          new SyncGroupResponseData().setAssignment(the assignment in the request whose memberId is id)

  - number: 3
    title: Keep it, and let it go
    kind: core
    minutes: 20
    taskMinutes: 10
    file: GroupRequests.java, Group.java
    hints:
      - level: question
        text: |
          Your broker has restarted, and a consumer sends a heartbeat with the id that it got before. What should it learn from your response?
      - level: idea
        text: |
          Keep a map of groups, each with its members. A known member's heartbeat gets no error, and anybody else's gets UNKNOWN_MEMBER_ID. LeaveGroup removes
          the member. Random ids are never used twice.
      - level: code
        text: |
          Heartbeat:   if (!group.members.containsKey(request.memberId())) throw Errors.UNKNOWN_MEMBER_ID.exception();
          LeaveGroup:  group.members.remove(request.memberId());
          around all:  catch (ApiException e) { response = request.getErrorResponse(e).data(); }
