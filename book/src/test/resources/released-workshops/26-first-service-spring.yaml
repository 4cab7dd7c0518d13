title: A Spring service that survives failures
kind: A day for a team's first service, in Spring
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
  - title: Replicas and retention
    slides: [team one-copy, team all-three..two-of-three, team retention]
  - break: 10
  - title: Write a failure test
    slides: [spring ordinary..fix-2]
  - break: 5
  - title: The hard bug
    slides: [spring bug-3..fix-3]
  - title: Design your own topic
    slides: [team example..next]
cuts:
  - late: 15
    skip: [spring bug-3..fix-3]
  - late: 30
    skip: [team all-three..retention, spring bug-3..fix-3]
farewell: Thank you
lessons:
  - Keep three copies, and require two in sync.
  - Commit only what is done or safely set aside.
  - Trust a failure test once you have seen it fail.
