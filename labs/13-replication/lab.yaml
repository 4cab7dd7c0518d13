lab: "13"
name: replication
title: Replication
packageName: minibroker.replication
minutes: 115
learn: which records are safe when a broker fails, and when a producer may be told so
moment: Three brokers copy a topic, and one of them runs your classes. The leader is killed, yours takes over, and no reading is lost.

steps:
  - number: 1
    title: Decide what is committed
    kind: core
    minutes: 45
    file: InSyncReplicas.java
    member: fetched
    yours: true
    without: [2, 3]         # its simulated brokers use the finished code of these steps
    hints:
      - level: question
        text: |
          The high watermark must be right even if the leader is killed at this very moment. Which replicas could be elected then? The
          controller knows them better than you: what might it have decided that you do not know yet?
      - level: idea
        text: |
          Four fields are enough: the leader's id, a map with the end of each follower's log, the set of in-sync replicas, and a set of
          the replicas that you have proposed since the last call of changed.
          The high watermark is the smallest end of all replicas in the two sets. The leader's own end is the parameter.
      - level: code
        text: |
          fetched:        ends.put(follower, fetchOffset)
          highWatermark:  start with leaderEndOffset; for each id in isr or proposed, except the leader: the minimum of it and
                          ends.getOrDefault(id, 0L)
          propose:        result = new TreeSet<>(isr); add each follower whose end is at least highWatermark; remove excluded;
                          proposed.addAll(result); return result
          changed:        this.isr = isr; proposed.clear()

  - number: 2
    title: Copy the leader's log
    kind: core
    minutes: 15
    file: LogCopy.java
    without: [3]
    member: begin
    hints:
      - level: question
        text: |
          A log has two ends: the high watermark, and the log end offset. Which one shows what you have, and which one shows what is
          safe?
      - level: idea
        text: |
          When there is a new leader, keep only what is safe. Then ask for the first record that you do not have. The high watermark of
          a log never goes beyond its end, so append before you move it.
      - level: code
        text: |
          begin:        log.truncateTo(log.offsets().highWatermark())
          fetchOffset:  log.offsets().logEndOffset()
          answered:     if (batches.hasRemaining()) append(batches); then log.advanceHighWatermark(leaderHighWatermark)

  - number: 3
    title: Answer the producer
    kind: core
    minutes: 15
    file: AcksAll.java
    member: answer
    hints:
      - level: question
        text: |
          Another broker has become the leader while the producer was waiting. What do you know about this batch now?
      - level: idea
        text: |
          Ask the questions in this order: do I still lead? Is the batch committed? Are enough replicas in sync? Only after the first
          question does the high watermark mean anything, because the offset of the batch may hold a different record now.
      - level: code
        text: |
          !isLeading                        Optional.of(Errors.NOT_LEADER_OR_FOLLOWER)
          highWatermark < requiredOffset    Optional.empty()
          !hasEnoughReplicas                Optional.of(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND)
          otherwise                         Optional.of(Errors.NONE)

  - number: 4
    title: Notice a follower that is too slow
    kind: stretch
    minutes: 15
    file: FollowerLag.java
    member: fetched
    hints:
      - level: question
        text: |
          The follower asks for offset 100 now. When did the leader's log end at 100, or before it?
      - level: idea
        text: |
          Remember two things about the last Fetch: when it came, and where the leader's log ended then. If the next one begins there or
          later, the follower had everything at that earlier time.
      - level: code
        text: |
          fetchOffset >= leaderEndOffset:         caughtUpMs = nowMs
          fetchOffset >= leaderEndAtLastFetch:    caughtUpMs = the later one of caughtUpMs and lastFetchMs
          then remember fetchOffset, nowMs and leaderEndOffset
          isTooLong:  endOffset < leaderEndOffset && nowMs - caughtUpMs > maxLagMs

breaks:
  main: minibroker.replication.ItBreaks
  mistake: null
