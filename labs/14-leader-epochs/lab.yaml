lab: "14"
name: leader-epochs
title: Leader epochs
packageName: minibroker.epoch
minutes: 115
learn: why a committed record was lost, and how a follower finds the records that its leader does not have
moment: Three brokers replicate a topic, and one of them runs your classes. Two leaders are killed one after the other, and no reading is lost.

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
          You know where epoch 3 begins. What does that tell you about the epoch before it? And which epoch has no successor?
      - level: idea
        text: |
          One field is enough: a list of the first batch of each epoch. You're never told when an epoch ends. It ends where the
          next one in the list begins, and the last one ends where the log ends. So to find an epoch's end, go through the list
          until you reach a larger epoch.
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
          The follower's last record has epoch lastEpoch and offset fetchOffset - 1. How do you know whether your log contains the
          same record?
      - level: idea
        text: |
          Your log contains that record if two things are true: the log has that epoch, and the epoch doesn't end before
          fetchOffset. One call to endOf() tells you both.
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
          Both logs contain the epoch that the leader sent. In which log does it end first?
      - level: idea
        text: |
          Two logs that share an epoch are identical up to the point where that epoch ends in either of them. The leader has told
          you where it ends in its log. Look up where it ends in yours.
      - level: code
        text: |
          the smaller of leaders.endOffset() and ours.endOf(leaders.epoch(), logEndOffset).endOffset()

breaks:
  main: minibroker.epoch.LostReading
  mistake: null
