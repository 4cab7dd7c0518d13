lab: "39"
name: queues
title: Queues
packageName: minibroker.share
minutes: 120
learn: what a leader remembers about each record, so that many workers can take jobs from one partition
moment: A consumer group and your share group do the same uneven jobs, and a worker of each is killed.

steps:
  - number: 1
    title: Remember the records in flight
    kind: core
    minutes: 75
    file: InFlightRecords.java
    member: state
    yours: true
    hints:
      - level: question
        text: |
          Draw the offsets 0 to 9 after ann has received 0 to 5, and has accepted 2 and 3. What is the shortest description of your
          drawing? How must it change if she releases 4? Does it get longer if offsets 10 to 5,000,000,000 are archived?
      - level: idea
        text: |
          Keep the start offset, and ranges in offset order. Let the last one be untouched and endless, so that each
          offset is in exactly one range. Two private methods then do the work for all others. One returns the parts of the ranges
          between two offsets. The other replaces what is known about one range, and then drops the finished ranges at the front.
      - level: code
        text: |
          between(first, end):  each range cut to first..end, without the empty ones
          put(changed):         ranges = between(start, changed.first) + changed + between(changed.end, Long.MAX_VALUE)
                                while the first range is finished: remove it. start = where the first range begins
          released(range):      AVAILABLE if deliveries < limit, otherwise ARCHIVED
          constructor:          ranges = untouched(start, Long.MAX_VALUE); put each range, the available ones as released(range)
          acquire:              the available parts of between(first, min(end, start + window)), until there are maxRecords;
                                put each with the lock, and with deliveries + 1
          acknowledge:          collect the new ranges, and return false at the first wrong lock; only then put them

  - number: 2
    title: Take a delivery back
    kind: core
    minutes: 10
    file: LostDeliveries.java
    member: takeBack
    hints:
      - level: question
        text: |
          A record is acquired, and its count is 3. What were its state and its count just before acquire?
      - level: idea
        text: |
          Undo what acquire did, range by range, but only where there is a lock and it is lost. An available record with the
          count 0 needs no special case, because the constructor of ShareState leaves it out.
      - level: code
        text: |
          for each range:
            it is ACQUIRED, and lost.test(its lock):   the same offsets, AVAILABLE, deliveries - 1, no lock
            otherwise:                                 the range itself
          the start offset stays

  - number: 3
    title: Reject a late write
    kind: stretch
    minutes: 45
    file: WriteFencing.java
    member: error
    hints:
      - level: question
        text: |
          Follow one record through two releases and an acceptance, and let one of its deliveries be taken back. Which number
          about it never gets smaller?
      - level: idea
        text: |
          The number of its deliveries that have ended, if a finished record counts as more than any other. No record ever goes
          back, so the sum over all records tells which state is older. Compare the start offsets first, because the records
          before them are not in the list.
      - level: code
        text: |
          progress(state):  the sum over its ranges of size times
                              deliveries if AVAILABLE, deliveries - 1 if ACQUIRED, 1000 if finished      (in a long)
          another leader epoch:                          FENCED_LEADER_EPOCH
          another state epoch, or a lower start offset:  FENCED_STATE_EPOCH
          the same start offset, and less progress:      FENCED_STATE_EPOCH

breaks:
  main: minibroker.share.ItBreaks
  mistake: null
