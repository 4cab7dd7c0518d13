lab: "07"
name: groups
title: Groups
packageName: minibroker.group
minutes: 145
learn: the state machine of a consumer group, and what happens when a member dies or comes back late
moment: Three unmodified consumers share six partitions through your group. One is killed, and the other two take over.

steps:
  - number: 1
    title: Write the group
    kind: core
    minutes: 80
    file: ClassicGroup.java
    member: join
    yours: true
    hints:
      - level: question
        text: |
          Sometimes the group has to wait for all its members. What must it remember to know that the last one has arrived? And
          who is waiting at the end of join()?
      - level: idea
        text: |
          Five fields are enough: the members (a LinkedHashMap by id), the ids of the members waiting for a response (a
          LinkedHashSet), the state, the generation and the leader. You'll reuse three private methods: one answers all waiting
          members and forgets them, one makes everybody rejoin, and one begins the generation if all members are waiting. Remember
          whether the group was empty when this rebalance began. If it was, only a call to beginGeneration() starts the
          generation.
      - level: code
        text: |
          join:   members.put(id, member); make everybody join again; waiting.add(id); begin the generation if all are there.
          remove: members.remove(id); waiting.remove(id); then the same as above.
          make everybody join again:  if the state is already PREPARING_REBALANCE, nothing. Otherwise set it, and answer those
                  that wait (for their partitions) with REBALANCE_IN_PROGRESS.
          all are there:  waiting.size() == members.size(), but not if the group was empty: leader == null.
          sync:   waiting.add(id); if it is the leader: store the assignments, and the state is STABLE. If STABLE, answer all.

  - number: 2
    title: Notice a dead member
    kind: core
    minutes: 15
    file: Sessions.java
    member: restart
    hints:
      - level: question
        text: |
          A member sent its last heartbeat at 5,000 ms and may stay silent for 10,000 ms. What single number do you need to store
          to answer every later question about it?
      - level: idea
        text: |
          Store when each session ends. A heartbeat replaces that time with a later one. A suspended session has no end, so it has no
          entry in the map.
      - level: code
        text: |
          restart:   endsMs.put(memberId, nowMs + timeoutMs)
          suspend:   endsMs.remove(memberId)
          ended:     the keys whose value is at most nowMs, as a new list
          nextEndMs: the smallest value, or NEVER if there is none

  - number: 3
    title: Reject a member that comes back late
    kind: core
    minutes: 15
    file: Fencing.java
    member: requestError
    hints:
      - level: question
        text: |
          A member was removed, the others have taken over its partitions, and now it wakes up. Which two things in its request
          tell you that it is out of date?
      - level: idea
        text: |
          Both methods start with the same two checks: is this a member, and is this the current generation? Only then does the
          group's state matter, and each method treats it differently.
      - level: code
        text: |
          not in group.members():                UNKNOWN_MEMBER_ID
          generation != group.generation():      ILLEGAL_GENERATION
          requestError in PREPARING_REBALANCE:   REBALANCE_IN_PROGRESS
          commitError in COMPLETING_REBALANCE:   REBALANCE_IN_PROGRESS
          otherwise:                             NONE

  - number: 4
    title: Let a member restart
    kind: stretch
    minutes: 15
    file: GroupMetadata.java
    member: replacing
    hints:
      - level: question
        text: |
          The member has a new id after its restart. In which fields of the record does its old id appear?
      - level: idea
        text: |
          The old id is a key in the map, and it may also be the leader's id. Build a list of members in which `returning`
          replaces `former` and takes over its assignment. Then use the constructor that takes a list, which builds the map for
          you.
      - level: code
        text: |
          members.values().stream().map(member -> member == former ? returning.withAssignment(former.assignment()) : member).toList()
          The leader: returning.memberId() if former.memberId().equals(leader), otherwise as before.

breaks:
  main: minibroker.group.ItBreaks
  mistake: null
