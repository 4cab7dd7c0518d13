title: Three brokers that lose nothing
kind: The second day
minutes: 390
parts:
  - title: Kafka in three pictures
    slides: [common demo-cluster..replicas]
  - title: Decide what is committed
    slides: [13 title..step-1, 13 solution-1]
  - break: 15
  - title: Copy, and acknowledge
    slides: [13 follower..moment, 13 loss..at-work]
  - lunch: 60
  - title: Elect a controller
    slides: [17 title..step-1, 17 solution-1]
  - break: 10
  - title: Kill the controller
    slides: [17 logs..moment]
  - break: 10
  - title: Let a cluster fail
    slides: [19 title, 19 failures, 19 settings..racks, 19 checklist, common finale..route]
farewell: Thank you
lessons:
  - A record is committed when all in-sync replicas have it.
  - Any two majorities share a broker.
  - A higher epoch ends everything older.
