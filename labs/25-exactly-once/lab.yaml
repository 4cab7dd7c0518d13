lab: "25"
name: exactly-once
title: Exactly once
packageName: ministreams.eos
minutes: 120
learn: commit output, state and offsets together, so that no crash changes a total
moment: Your program adds up readings. It is killed three times, each time at another point of a turn, and its totals are exact.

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
          Which call can be the first of a turn? How does your class know whether a transaction is open then?
      - level: idea
        text: |
          Keep a boolean. Both send and commit begin a transaction if none is open. commit gives the offsets to the producer,
          not to the consumer, then commits, and resets the boolean.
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
          Ask uncommitted for the end. Read with committed until its position is there. It cannot pass an open transaction, so
          this loop also waits.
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
          A result is too large for the broker. Each new engine has a few empty turns, and then fails at the same record. When
          may you set the count back to zero?
      - level: idea
        text: |
          Put engine().turn() into a try block, and reset failures if it returns more than 0. In the catch block, close the
          engine, count the failure, and decide whether to throw it.
      - level: code
        text: |
          } catch (KafkaException e) {
              close();
              if (isFenced(e) || ++failures >= MAX_FAILURES) throw e;
          }

breaks:
  main: ministreams.eos.ItBreaks
  mistake: null
