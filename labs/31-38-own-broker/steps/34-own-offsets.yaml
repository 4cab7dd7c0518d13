lab: "34"
name: own-offsets
title: A group of one
packageName: ownbroker
minutes: 150
taskMinutes: 85
learn: store a group's offsets and let one consumer join the group
moment: An unmodified consumer commits, your broker is killed, and the next consumer resumes from that commit.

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
          A commit is a third kind of change, alongside CreateTopics and Produce, so it goes through your file in the same way.
          Keep the offsets in a map keyed by group, topic and partition. An OffsetFetch without a list of topics asks for all of
          its group's offsets. FindCoordinator returns your broker itself.
      - level: code
        text: |
          FindCoordinator:  new FindCoordinatorResponseData().setNodeId(id).setHost(host).setPort(port)
          OffsetCommit:     commits.put(new Key(groupId, topic.name(), partition.partitionIndex()), partition)
          OffsetFetch:      var result = new OffsetFetchResponsePartition().setPartitionIndex(index).setCommittedOffset(-1);
                            if (commit != null) result.setCommittedOffset(commit.committedOffset()).setMetadata(commit.committedMetadata());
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
          JoinGroup and SyncGroup carry bytes that you don't need to understand. Who writes those bytes, and who needs to receive
          them?
      - level: idea
        text: |
          In JoinGroup, assign an id to a member that has none, and reject an id you don't know. Make the member the leader,
          choose one of its protocols, and return that protocol's metadata in the list of members. Keep all of its protocols,
          because in lab 35 you'll need one that every member supports. The member's SyncGroup then contains one assignment per
          member id. Return the one for its own id.
      - level: code
        text: |
          generation++;  leader = the oldest member;
          var protocol = the name of the leader's first protocol for which each member has protocols().find(name) != null;
          for each member:  forget its old assignment, and respond with
              new JoinGroupResponseData().setGenerationId(generation).setProtocolName(protocol).setMemberId(id).setLeader(leader.id)
          only the leader's response also gets setMembers, with this for each member:
              new JoinGroupResponseMember().setMemberId(id).setMetadata(its protocols().find(protocol).metadata())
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
          Your broker has restarted, and a consumer sends a heartbeat with the id it was given before the restart. What should it
          learn from your response?
      - level: idea
        text: |
          Keep a map of groups, each with its members. A heartbeat from a known member succeeds, and any other heartbeat gets
          UNKNOWN_MEMBER_ID. LeaveGroup removes the member. Use random ids, so that no id is ever used twice.
      - level: code
        text: |
          Heartbeat:   if (!group.members.containsKey(request.memberId())) throw Errors.UNKNOWN_MEMBER_ID.exception();
          LeaveGroup:  group.members.remove(request.memberId());
          around all:  catch (ApiException e) { response = request.getErrorResponse(e).data(); }
