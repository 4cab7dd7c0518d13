lab: "09"
name: offsets
title: Offsets
packageName: minibroker.offset
minutes: 110
learn: how a coordinator stores offsets as records in a log, and how another broker takes over from that log alone
moment: Your broker coordinates a group of unmodified consumers. It is killed, and another broker continues with its offsets.

steps:
  - number: 1
    title: Store offsets in a log
    kind: core
    minutes: 45
    file: CommittedOffsets.java
    member: commit
    yours: true
    hints:
      - level: question
        text: |
          The log calls replay() for each record, both now and after every takeover. If replay() updates your offsets, what is
          left for commit() to do?
      - level: idea
        text: |
          Two fields are enough: the log and a nested map from group id to partition to offset. commit() and delete() only build
          records and pass them to log.append(). The log knows when the records are stored, so it can call `then`. Only replay()
          and drop() change the map.
      - level: code
        text: |
          commit:  make a list; for each partition, add new OffsetCommit(groupId, partition, offset); log.append(groupId, list, then)
          delete:  the same, with null in place of the offset
          replay:  find the map of the group, or make it (computeIfAbsent); put the value, or remove the partition if the value is null
          offsets: the map of the group, or Map.of()
          drop:    keySet().removeIf(groupIds)

  - number: 2
    title: Write key and value
    kind: core
    minutes: 20
    file: CoordinatorRecordCodec.java
    member: offsetKey
    hints:
      - level: question
        text: |
          The drawing at the top of the class shows one byte array per line. Which lines do you need?
      - level: idea
        text: |
          A FieldWriter writes one field after the other: new FieldWriter().int16(...).string(...). The group methods further down
          do the same with different fields.
      - level: code
        text: |
          key:    int16(OFFSET_COMMIT_KEY), string(group), string(topic), int32(partition), toBytes()
          value:  null if commit.value() is null
                  int16(VALUE_VERSION), int64(offset), int32(leaderEpoch), string(metadata), int64(commitTimestampMs), toBytes()

  - number: 3
    title: Take over a group
    kind: core
    minutes: 15
    file: Availability.java
    member: of
    hints:
      - level: question
        text: |
          Each partition is in one of three states: another broker leads it, this broker is still reading it, or this broker has
          finished reading it. How can the map tell them apart?
      - level: idea
        text: |
          A partition that this broker doesn't lead has no entry in the map. For the others, the value records whether the
          partition has been read to the end.
      - level: code
        text: |
          leading:  put(partition, false)
          loaded:   put(partition, true)
          gone:     remove(partition)
          of:       get(CoordinatorTopic.partitionFor(groupId, partitions)); null means NOT_COORDINATOR, and false COORDINATOR_LOAD_IN_PROGRESS

  - number: 4
    title: Let old offsets expire
    kind: stretch
    minutes: 10
    file: StoredGroups.java
    member: isExpired
    hints:
      - level: question
        text: |
          When did somebody last need this offset?
      - level: idea
        text: |
          state(groupId) gives you the group's members and the time they last changed. Use that time or the commit time, whichever
          is later.
      - level: code
        text: |
          members: state(groupId).value().members()
          last needed: Math.max(offset.commitTimestampMs(), state(groupId).timestampMs())
          expired: without members, and if last needed is at most nowMs - retentionMs

breaks:
  main: minibroker.offset.ItBreaks
  mistake: only-in-memory
