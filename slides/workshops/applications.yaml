title: Programs that lose nothing
kind: A day for developers
minutes: 390
parts:
  - title: Kafka in three pictures
    slides: [developers demo, common log..replicas, common setup, developers choose-route]
  - title: Keys and groups
    slides: [common bookmark, 07 idle-consumer, developers ask-member..ask-key, 10 wrong-order]
  - break: 5
  - title: Send, and lose nothing
    slides: [10 title..ask-future, developers ask-retry, 10 retries..step-1, 10 solution-1]
  - break: 10
  - title: Commit, and skip nothing
    slides: [10 offsets..step-2, 10 solution-2, developers program, 10 totals, 10 moment, developers dead-letter..outbox]
  - lunch: 60
  - title: Count words
    slides: [12 title..failure, 12 changelog..step-1, 12 solution-1]
  - title: Kill the word count
    slides: [12 jshell, 12 counted-again..line-numbers, 12 moment..transaction]
  - break: 10
  - title: Average by the hour
    slides: [23 title..failure, 23 event-time..jshell, 23 aggregate..step-1, 23 solution-1]
  - title: Report, and join a table
    slides: [23 final..grace, 23 join, 23 moment]
  - title: Before you go live
    slides: [streams bad-record..names, developers route]
farewell: Thank you
lessons:
  - Forget a record only when it is acknowledged.
  - Commit after the work, and expect repeats.
  - State is in a log, and time is in the records.
