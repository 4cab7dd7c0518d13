title: A cluster that survives a broker
kind: Half a day
minutes: 240
parts:
  - title: Kafka in three pictures
    slides: [common demo-cluster..setup]
  - title: When is a record safe?
    slides: [13 title..console]
  - title: Decide what is committed
    slides: [13 proposal..step-1, 13 solution-1]
  - break: 15
  - title: Copy, and acknowledge
    slides: [13 follower..moment, 13 loss..at-work]
  - break: 10
  - title: Let a cluster fail
    slides: [19 title, 19 failures, 19 settings..noticing, 19 voters, 19 checklist, common route]
farewell: Thank you
lessons:
  - A record is committed when all in-sync replicas have it.
  - Without a minimum, "all" can mean one.
  - Take three replicas, a minimum of two, and acks=all.
