lab: "18"
name: raft-log
title: Raft log
packageName: minibroker.quorum
minutes: 120
learn: when a majority has committed a record, and how followers repair their logs
moment: A node with an empty disk starts from a snapshot. Then the leader is killed, and a stock Admin finds all topics.

steps:
  - number: 1
    title: Commit by majority
    kind: core
    minutes: 35
    file: LeaderState.java
    member: stored
    yours: true
    without: [2, 3]
    hints:
      - level: question
        text: |
          Five voters end at 20, 18, 15, 9 and UNKNOWN. Which is the largest offset that three of them have reached?
          Where in this list is it? And with four voters?
      - level: idea
        text: |
          Keep a map with an entry for every voter from the beginning, and add no others. Sort their offsets, the largest first,
          and take the last one that is needed for a majority. Use it only if the first record of this epoch is before it.
          Keep the high watermark in a field, so that it cannot decrease.
      - level: code
        text: |
          onMajority = offsetsLargestFirst.get(voters.size() / 2)
          if (onMajority > epochStartOffset) highWatermark = Math.max(highWatermark, onMajority)
          hasMajoritySince:  count the voters with id == leaderId || lastRequestMs >= sinceMs; more than voters.size() / 2?

  - number: 2
    title: Answer a fetch
    kind: core
    minutes: 20
    file: LogMatch.java
    member: compare
    without: [3]
    hints:
      - level: question
        text: |
          You ask your log for the end of the follower's epoch. What does it mean if it returns a different epoch? A smaller offset?
          Nothing at all?
      - level: idea
        text: |
          Decide about the snapshot first. After that, you have the follower's last record if you have its epoch, and this epoch
          reaches at least as far in your log.
      - level: code
        text: |
          ours = log.endOf(followerEnd.epoch())
          ours is empty, or followerEnd.offset() < log.startOffset():   snapshot(log.latestSnapshot())
          the same epoch, and ours.offset() >= followerEnd.offset():    matching()
          otherwise:                                                    diverging(ours)

  - number: 3
    title: Follow the leader
    kind: core
    minutes: 20
    file: FollowerRules.java
    member: follow
    hints:
      - level: question
        text: |
          The leader has a1 b1 c1 x3, and you have a1 y2. It answers: epoch 1 ends at 3. Where must your log end?
      - level: idea
        text: |
          An epoch ends in both logs, and they can be equal only up to the earlier end. Even then they may still differ, so
          commit only after MATCHING. In nextFetch(), remember that force() returns before the disk has finished.
      - level: code
        text: |
          MATCHING:   log.replicate(records), log.commit(highWatermark)
          DIVERGING:  log.truncateTo(Math.min(match.end().offset(), log.endOf(match.end().epoch()).orElseThrow().offset()))
          SNAPSHOT:   loadSnapshot.accept(match.end())
          nextFetch:  log.force(), then log.isForced() ? Optional.of(log.end()) : Optional.empty()

breaks:
  main: minibroker.quorum.ItBreaks
  mistake: null
