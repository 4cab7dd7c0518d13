lab: "13"
name: replication
title: Replication
packageName: minibroker.replication
minutes: 115
learn: which records are safe when a broker fails, and when the producer can be told so
moment: Three brokers replicate a topic, and one of them runs your classes. The leader is killed, yours takes over, and no reading is lost.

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
          The high watermark must be right even if the leader is killed at this very moment. Which replicas could be elected then?
          The controller knows that better than you do: what might it have decided that you haven't heard about yet?
      - level: idea
        text: |
          Four fields are enough: the leader's id, a map of each follower's log end offset, the set of in-sync replicas, and the
          set of replicas you've proposed since the last call to changed(). The high watermark is the smallest end offset among
          the replicas in either set. The leader's own end offset is passed in as the parameter.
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
          A log has two ends: the high watermark and the log end offset. Which one shows what you have, and which one shows what
          is safe?
      - level: idea
        text: |
          When there is a new leader, keep only what is safe. Then ask for the first record you don't have. A log's high watermark
          never moves past its end, so append the batches before you advance it.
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
          Ask these questions in order: am I still the leader? Is the batch committed? Are enough replicas in sync? The high
          watermark means something only if you are still the leader, because otherwise the batch's offset may now hold a
          different record.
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
          The follower is now asking for offset 100. When was the leader's log end offset 100 or less?
      - level: idea
        text: |
          Remember two things about the previous Fetch: when it arrived, and where the leader's log ended at that time. If the
          next Fetch starts at or after that offset, the follower has everything the leader had back then.
      - level: code
        text: |
          fetchOffset >= leaderEndOffset:         caughtUpMs = nowMs
          fetchOffset >= leaderEndAtLastFetch:    caughtUpMs = the later one of caughtUpMs and lastFetchMs
          then remember fetchOffset, nowMs and leaderEndOffset
          isTooLong:  endOffset < leaderEndOffset && nowMs - caughtUpMs > maxLagMs

breaks:
  main: minibroker.replication.ItBreaks
  mistake: null
