lab: "39"
name: queues
title: Queues
packageName: minibroker.share
minutes: 120
learn: what a leader remembers about each record, so that many workers can take jobs from one partition
moment: A consumer group and your share group do the same uneven jobs, and one worker in each is killed.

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
          Draw offsets 0 to 9 after ann has received 0 to 5 and accepted 2 and 3. What is the shortest description of your
          drawing? How must it change if she releases 4? Does it get longer if offsets 10 to 5,000,000,000 are archived?
      - level: idea
        text: |
          Keep the start offset and a list of ranges in offset order. Make the last range an untouched one with no end, so that
          every offset is in exactly one range. Two private methods can then do the work for all the others. One returns the parts
          of the ranges that lie between two offsets. The other replaces the state of one range and then drops any finished ranges
          at the front.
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
          A record has been acquired, and its delivery count is 3. What were its state and count just before the call to
          acquire()?
      - level: idea
        text: |
          Undo what acquire() did, range by range, but only for ranges whose lock has been lost. An available record with a count
          of 0 needs no special case, because ShareState's constructor leaves it out.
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
          Follow one record through two releases and an acceptance, with one of its deliveries taken back along the way. What can
          you count about the record that never decreases?
      - level: idea
        text: |
          Count the record's deliveries that have ended, and give a finished record a higher count than any other. That count
          never decreases, so its sum over all records tells you which state is older. Compare the start offsets first, because
          the records before them aren't in the list.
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
