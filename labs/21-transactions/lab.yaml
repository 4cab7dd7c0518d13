lab: "21"
name: transactions
title: Transactions
packageName: minibroker.transaction
minutes: 115
learn: how records in several partitions are committed together or not at all, and how a zombie is fenced
moment: A monitor freezes during a transaction, your broker is killed, and the monitor comes back. Each result is committed once.

steps:
  - number: 1
    title: Decide a transaction
    kind: core
    minutes: 40
    file: TransactionStateMachine.java
    member: TransactionStateMachine
    yours: true
    hints:
      - level: question
        text: |
          For each method, consider three cases: no transaction is open, one is ongoing, or one is decided and its markers are
          being written. In which cases may the method change anything?
      - level: idea
        text: |
          You don't need any fields. In add() and end(), compare the epochs first, and then look at the state. When you reject a
          request, return the transaction unchanged. Only start() can both change the transaction and return an error: it does the
          same as a timeout, and makes the new producer wait.
      - level: code
        text: |
          start:           ONGOING or prepared: timedOut(now), CONCURRENT_TRANSACTIONS. Otherwise the next epoch, EMPTY, NONE
          add, end:        epoch != now.epoch(): new Decision(now, Errors.PRODUCER_FENCED)
          add:             prepared: now, CONCURRENT_TRANSACTIONS. Otherwise ONGOING with more partitions, NONE
          end:             ONGOING: PREPARE_COMMIT or PREPARE_ABORT, NONE
                           otherwise now, with NONE if (commit ? isCommitted() : isAborted()), or else INVALID_TXN_STATE
          timedOut:        ONGOING: the next epoch and PREPARE_ABORT. Otherwise now
          markersWritten:  COMPLETE_COMMIT or COMPLETE_ABORT, without partitions

  - number: 2
    title: Reject a late marker
    kind: core
    minutes: 15
    file: PartitionTransactions.java
    member: markerError
    hints:
      - level: question
        text: |
          Each of a marker's two epochs can be smaller than, equal to, or larger than the log's. In which cases is the marker
          late?
      - level: idea
        text: |
          Compare the marker's two epochs with the log's. A smaller epoch means the marker is late, and a larger one is fine. An
          equal epoch is fine too, except when the marker should be one epoch ahead of the open transaction and isn't.
      - level: code
        text: |
          markerEpoch < epoch                           INVALID_PRODUCER_EPOCH
          hasNextEpoch && isOpenIn(markerEpoch)         INVALID_PRODUCER_EPOCH
          markerCoordinatorEpoch < coordinatorEpoch     TRANSACTION_COORDINATOR_FENCED
          otherwise                                     NONE

  - number: 3
    title: Commit the offset, too
    kind: core
    minutes: 20
    file: PendingCommits.java
    member: end
    hints:
      - level: question
        text: |
          The list holds offsets from A, B and C, in that order. Which of them can still take effect after B commits? And after B
          aborts?
      - level: idea
        text: |
          Find the position of the producer's entry; there is at most one. An abort removes this entry. A commit also removes
          all entries before it.
      - level: code
        text: |
          no entry with this producerId:   return Optional.empty()
          var ended = pending.remove(index);
          abort:    return Optional.empty()
          commit:   pending.subList(0, index).clear(), and return Optional.of(ended.commit())

breaks:
  main: minibroker.transaction.ItBreaks
  mistake: null
