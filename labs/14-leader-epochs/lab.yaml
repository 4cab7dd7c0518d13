lab: "14"
name: leader-epochs
title: Leader epochs
packageName: minibroker.epoch
minutes: 115
learn: why a committed record was lost, and how a follower finds the records that its leader does not have
moment: Three brokers copy a topic, and one of them runs your classes. Two leaders are killed one after the other, and no reading is lost.

steps:
  - number: 1
    title: Remember where each epoch begins
    kind: core
    minutes: 40
    file: LeaderEpochs.java
    member: appended
    yours: true
    without: [2, 3]         # its simulated brokers use the finished code of these steps
    hints:
      - level: question
        text: |
          You know where epoch 3 begins. What do you know about the epoch before it? And which epoch has none after it?
      - level: idea
        text: |
          One field is enough: a list with the first batch of each epoch. Nobody tells you when an epoch ends. It ends where the next one
          in the list begins, and the last one ends where the log ends.
          To find the end of an epoch, go through the list until an epoch is larger than the one you are looking for.
      - level: code
        text: |
          appended:      add the batch if the list is empty, or if its epoch is larger than that of the last one in the list
          endOf:         found = epoch; for each batch of the list: if its epoch is larger than epoch, return new EpochEnd(found, its
                         baseOffset), otherwise found = its epoch. After the loop, return new EpochEnd(found, logEndOffset)
          truncatedTo:   remove each batch that begins at endOffset or later

  - number: 2
    title: Answer a follower
    kind: core
    minutes: 20
    file: EpochComparison.java
    without: [3]
    member: diverging
    hints:
      - level: question
        text: |
          The follower's last record has the epoch lastEpoch, and the offset fetchOffset - 1. How do you know whether your log has the
          same record?
      - level: idea
        text: |
          Your log has this record if two things are true: it has this epoch, and the epoch does not end before fetchOffset. One call of
          endOf gives you both.
      - level: code
        text: |
          var end = ours.endOf(lastEpoch, logEndOffset);
          Optional.empty() if end.epoch() == lastEpoch and end.endOffset() >= fetchOffset; otherwise Optional.of(end)

  - number: 3
    title: Remove what differs
    kind: core
    minutes: 15
    file: EpochTruncation.java
    member: newEnd
    hints:
      - level: question
        text: |
          Both logs have the epoch that the leader has sent. In which of them does it end earlier?
      - level: idea
        text: |
          Two logs with the same epoch are equal until that epoch ends in either of them. The leader has sent its
          end. Look up yours.
      - level: code
        text: |
          the smaller of leaders.endOffset() and ours.endOf(leaders.epoch(), logEndOffset).endOffset()

breaks:
  main: minibroker.epoch.LostReading
  mistake: null
