lab: "15"
name: controller
title: Controller
packageName: minibroker.controller
minutes: 115
learn: how a controller notices a silent broker and replaces leaders without losing a record
moment: The leader of a partition is killed. Your controller elects another one, and stock clients continue.

steps:
  - number: 1
    title: Choose the leader
    kind: core
    minutes: 40
    file: PartitionElection.java
    member: clean
    yours: true
    hints:
      - level: question
        text: |
          Write down the replicas that are both in sync and available. What do you do if the leader is among them?
          What if it is not? What if there are none?
      - level: idea
        text: |
          In clean(), first work out which in-sync replicas and which leader the partition should have. Only then compare them
          with `now`: use withLeader() for a new leader and withIsr() if only the list has changed, and otherwise change nothing.
          unclean() can start by calling clean().
      - level: code
        text: |
          clean:      candidates = the members of now.isr() that are available
                      isr        = candidates, or now.isr() if there are none
                      leader     = now.leader() if it is a candidate, else the first candidate in now.replicas(), else NOBODY
          unclean:    if clean(now) has no leader, and a replica r is available: now.withLeader(r, List.of(r)). Else clean(now)
          preferred:  r = now.replicas().get(0). If r is in sync, available and not the leader: now.withLeader(r, now.isr())

  - number: 2
    title: Notice the silence
    kind: core
    minutes: 15
    file: BrokerSessions.java
    member: expired
    hints:
      - level: question
        text: |
          Which two kinds of broker are always silent but must not appear in your result?
      - level: idea
        text: |
          Skip the controller and the fenced brokers. For every other broker, choose its time limit first, and then make a single
          comparison. Check that this also works with a timeout of one second.
      - level: code
        text: |
          limit = quorum.isConnected(id) ? timeoutMs : Math.min(timeoutMs, LONGEST_RECONNECT_MS)
          fence it if id != controllerId && image.isAvailable(id) && quorum.silentMs(id) > limit

  - number: 3
    title: Let a broker come back
    kind: core
    minutes: 20
    file: BrokerRegistration.java
    member: join
    hints:
      - level: question
        text: |
          One of the two methods begins a registration, and the other ends it. Which broker epoch does each of them use?
      - level: idea
        text: |
          Each method creates one record about the broker. LeaderElection.after() adds the partition records, so you don't need a
          loop. On the very first start, image.broker(brokerId) is empty in both methods.
      - level: code
        text: |
          join:   epoch = image.broker(brokerId).map(earlier -> earlier.epoch() + 1).orElse(0L), in a RegisterBrokerRecord
          leave:  List.of() unless image.isAvailable(brokerId). Else a BrokerRegistrationChangeRecord with the current epoch
          both:   return LeaderElection.after(List.of(record), image, uncleanAllowed)

  - number: 4
    title: Survive a power cut
    kind: stretch
    minutes: 45
    file: Eligibility.java
    member: afterChange
    yours: true
    hints:
      - level: question
        text: |
          Sort the replicas into three groups: those that certainly have all committed records, those that had them before a
          crash, and those that have missed some. Which events move a replica from one group to another?
      - level: idea
        text: |
          The first group consists of the in-sync replicas and the eligible ones. A replica leaves it only when it crashes, or
          when records start being committed again. Look at the logs only if that group is empty, and compare them as in lab 14.
      - level: code
        text: |
          afterChange:  NONE if isr has minInSyncReplicas members. Else eligible = now.isr() + eligible - isr, lastKnown - isr
          afterCrash:   if the broker is in now.isr() or eligible, it moves to lastKnown
          leader:       the first available eligible replica. If now.isr() and eligible are empty and all of lastKnown have
                        reported: the first available one whose (epoch, offset) is the largest

breaks:
  main: minibroker.controller.ItBreaks
  mistake: null
