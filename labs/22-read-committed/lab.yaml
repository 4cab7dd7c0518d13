lab: "22"
name: read-committed
title: Read committed
packageName: minibroker.isolation
minutes: 115
learn: how far a consumer may read while transactions are open, and how it skips the aborted ones
moment: Monitors commit, abort and freeze, and your broker is killed. An unmodified consumer reads only the committed alarms.

steps:
  - number: 1
    title: Find the last stable offset
    kind: core
    minutes: 40
    file: TransactionIndex.java
    member: TransactionIndex
    yours: true
    without: [2]
    hints:
      - level: question
        text: |
          A transaction is first open, then has a marker that isn't replicated yet, and finally becomes stable. What must you know
          about it in each phase? How many of one producer's transactions can be in each phase?
      - level: idea
        text: |
          Use three fields: a map from producer id to the first offset of its open transaction, a list of ended transactions that
          may still be waiting for the high watermark, and an AbortedTransactions. The last stable offset is the minimum of the
          high watermark and the first offsets in the map and the list.
      - level: code
        text: |
          appended:           open.putIfAbsent(producerId, baseOffset)
          ended:              Long first = open.remove(producerId); return if it is null
                              add a TransactionRange to the list, and after an abort also to the AbortedTransactions
          lastStableOffset:   list.removeIf(range -> range.markerOffset() < highWatermark)
                              return the smallest of highWatermark, open.values() and the first offsets in the list
          aborted:            overlapping(from, to) of the AbortedTransactions

  - number: 2
    title: Name what to skip
    kind: core
    minutes: 20
    file: AbortedTransactions.java
    member: add
    hints:
      - level: question
        text: |
          Two ranges can overlap in many ways, but there are only two ways for them not to overlap. What are they?
      - level: idea
        text: |
          Leave out a transaction if its marker is before `from`, or if it begins at or after `to`. Most consumers read near the
          end of the log, so if you use the marker offset as the key, tailMap() skips nearly everything without looking at it.
      - level: code
        text: |
          add:           byOffset.put(range.markerOffset(), range)
          overlapping:   of byOffset.tailMap(from, true).values(), those with firstOffset() < to

  - number: 3
    title: Start from a snapshot
    kind: core
    minutes: 15
    file: IndexSnapshot.java
    member: restore
    without: [1, 2]
    hints:
      - level: question
        text: |
          Which calls did the old index get for these transactions, and in which order?
      - level: idea
        text: |
          An aborted transaction takes two calls, and an open one takes one. Each call has its own unique offset. Collect the
          calls, sort them by offset, and then make them in that order.
      - level: code
        text: |
          var events = new TreeMap<Long, Runnable>();
          for each transaction:    events.put(firstOffset, () -> index.appended(producerId, firstOffset))
          unless it is OPEN:       events.put(markerOffset, () -> index.ended(producerId, markerOffset, false))
          events.values().forEach(Runnable::run);

breaks:
  main: minibroker.isolation.ItBreaks
  mistake: null
