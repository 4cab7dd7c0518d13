title: One broker, and its consumers
kind: The first day
minutes: 390
parts:
  - title: Kafka in three pictures
    slides: [common demo, common log..setup, common choose-route]
  - title: Read a broker's file
    slides: [02 title..step-1b, 02 solution-1]
  - break: 15
  - title: Search it, and repair it
    slides: [02 index..step-2, 02 recovery..step-3, 02 moment..page-cache]
  - lunch: 60
  - title: Begin a consumer group
    slides: [07 title, common bookmark, 07 failure..step-1b]
  - break: 10
  - title: Rebalance it
    slides: [07 waits..step-1c, 07 solution-1]
  - break: 10
  - title: Kill a consumer
    slides: [07 sessions..moment, 07 at-work]
farewell: See you tomorrow
lessons:
  - After a crash, only complete batches count.
  - A dead member looks the same as a slow one.
  - A generation number makes late requests harmless.
