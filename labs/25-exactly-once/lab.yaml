lab: "25"
name: exactly-once
title: Exactly once
packageName: ministreams.eos
minutes: 120
learn: commit output, state and offsets together, so that no crash changes a total
moment: Your program adds up readings. It is killed three times, each time at a different point in a turn, and its totals are exact.

steps:
  - number: 1
    title: Make each turn a transaction
    kind: core
    minutes: 30
    file: ExactlyOnce.java
    yours: true
    member: ExactlyOnce
    hints:
      - level: question
        text: |
          Which calls can come first in a turn? How does your class know whether a transaction is open at that point?
      - level: idea
        text: |
          Keep a boolean flag. Both send() and commit() begin a transaction if none is open. commit() passes the offsets to the
          producer rather than the consumer, commits the transaction, and resets the flag.
      - level: code
        text: |
          beginIfNeeded();        // a method of your own, which send calls, too
          producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
          producer.commitTransaction();
          inTransaction = false;

  - number: 2
    title: Restore what was committed
    kind: core
    minutes: 25
    file: CommittedChangelogs.java
    member: replay
    hints:
      - level: question
        text: |
          Which consumer skips aborted records? Which one knows that there are records after the last stable offset?
      - level: idea
        text: |
          Ask the `uncommitted` consumer for the end offset. Then read with `committed` until its position reaches that offset. It
          can't get past an open transaction, so the same loop also does the waiting.
      - level: code
        text: |
          var end = uncommitted.endOffsets(List.of(changelog)).get(changelog);

          After assign and seekToBeginning:
          while (committed.position(changelog) < end) {
              committed.poll(Engine.POLL).forEach(record -> change.accept(record.key(), record.value()));
          }

  - number: 3
    title: Start again after a failure
    kind: core
    minutes: 25
    file: Supervisor.java
    member: turn
    hints:
      - level: question
        text: |
          A result is too large for the broker. Each new engine takes a few empty turns and then fails on the same record. When is
          it safe to reset the count to zero?
      - level: idea
        text: |
          Call engine().turn() in a try block, and reset `failures` if it returns more than 0. In the catch block, close the
          engine, count the failure, and decide whether to rethrow the exception.
      - level: code
        text: |
          } catch (KafkaException e) {
              close();
              if (isFenced(e) || ++failures >= MAX_FAILURES) throw e;
          }

breaks:
  main: ministreams.eos.ItBreaks
  mistake: null
