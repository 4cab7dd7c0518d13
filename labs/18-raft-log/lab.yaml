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
          The logs of five voters end at 20, 18, 15, 9 and UNKNOWN. What is the largest offset that three of them have reached,
          and where is it in this list? What if there are four voters?
      - level: idea
        text: |
          Put every voter into a map at the start, and never add anyone else. Sort their offsets from largest to smallest, and
          take the last one needed for a majority. Use it only if it lies past the first record of this epoch. Keep the high
          watermark in a field so that you can stop it from decreasing.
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
          First decide whether the follower needs a snapshot. If it doesn't, your log contains the follower's last record as long
          as you have that record's epoch and the epoch extends at least as far in your log.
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
          The leader has a1 b1 c1 x3, and you have a1 y2. The leader replies that epoch 1 ends at 3. Where must your log end?
      - level: idea
        text: |
          The epoch has an end in each log, and the logs can match only up to the earlier one. Even then they may still differ, so
          commit only after a MATCHING response. In nextFetch(), remember that force() returns before the disk has finished.
      - level: code
        text: |
          MATCHING:   log.replicate(records), log.commit(highWatermark)
          DIVERGING:  log.truncateTo(Math.min(match.end().offset(), log.endOf(match.end().epoch()).orElseThrow().offset()))
          SNAPSHOT:   loadSnapshot.accept(match.end())
          nextFetch:  log.force(), then log.isForced() ? Optional.of(log.end()) : Optional.empty()

breaks:
  main: minibroker.quorum.ItBreaks
  mistake: null
