lab: "30"
name: next-generation-groups
title: Next-generation groups
packageName: minibroker.reconciliation
minutes: 115
learn: how the broker moves each member to its partitions with heartbeats, so that nobody waits for the slowest
moment: A consumer joins while another one is busy. You compare who has to wait with the eager, the cooperative and your protocol.

steps:
  - number: 1
    title: Move one member
    kind: core
    minutes: 45
    file: Reconciler.java
    member: next
    yours: true
    hints:
      - level: question
        text: |
          Consider one partition that must move from m1 to m3. When may m3 start reading it? Who knows that, and which of the four
          arguments tells you?
      - level: idea
        text: |
          There are three outcomes: nothing changes, the member is told to give something up, or it moves to the target's epoch.
          Which one it is depends on one question, asked about two different sets: can the member still be reading any of these
          partitions? Write a private method for that question, and decide there what a missing report means.
      - level: code
        text: |
          mayOwnAny(set):  with a report, whether the two sets overlap; without one, whether the set is not empty
          mayOwnAny(current.revoking()):   return current
          kept = assigned partitions that are in the target; lost = the other assigned ones
          mayOwnAny(lost):                 the old epoch, kept, lost
          otherwise:                       the target's epoch, its partitions without another owner, nothing

  - number: 2
    title: Forgive a lost response
    kind: core
    minutes: 15
    file: HeartbeatFencing.java
    member: error
    hints:
      - level: question
        text: |
          A member sends a heartbeat with an old epoch. What harm could it do, and what in the heartbeat shows that it's harmless?
      - level: idea
        text: |
          The danger is that the member is reading a partition that now belongs to somebody else. So every partition it reports
          must be assigned to it. It may well report fewer than are assigned, because the lost response may have added new ones.
      - level: code
        text: |
          epoch == current.epoch():                                                              NONE
          epoch == previousEpoch, there is a report, and current.assigned().containsAll(report):  NONE
          otherwise:                                                                             FENCED_MEMBER_EPOCH

  - number: 3
    title: Judge a late commit
    kind: core
    minutes: 15
    file: CommitFencing.java
    member: error
    hints:
      - level: question
        text: |
          The member owned partition 1 in epoch 5, and owns it now, in epoch 9. Is that enough to accept a commit from epoch 5?
      - level: idea
        text: |
          No, because another member may have owned the partition in epoch 7. In that case, its value in ownedSince is 9. For each
          partition, compare that value with the commit's epoch.
      - level: code
        text: |
          epoch == memberEpoch:   NONE
          epoch > memberEpoch:    STALE_MEMBER_EPOCH
          otherwise NONE if each partition is in ownedSince, with a value of at most epoch

breaks:
  main: minibroker.reconciliation.ItBreaks
  mistake: null
