title: Run Kafka, and be on call
kind: A day for operators
minutes: 390
parts:
  - title: Kafka in three pictures
    slides: [common log..replicas, operators setup]
  - title: What survives a failure?
    slides: [19 title, 19 failure, 13 in-sync, 13 acks-all..minimum, 19 settings..noticing, 19 voters, 19 failures, 19 racks..move]
  - break: 10
  - title: Brokers on Kubernetes
    slides: [26 title..failure, 26 replaced..names, 26 together..step-1, 26 solution-1..solution-disk, 26 address..step-2, 26 solution-2]
  - lunch: 60
  - title: Restart all of them
    slides: [26 liveness..step-3, 26 solution-3, 26 moment, 26 operator]
  - break: 10
  - title: Sizing and alerts
    slides: [28 title..segments, 28 catch-up, operators paper, 28 alerts..verdicts]
  - title: A second site
    slides: [29 title..stretch, 29 mirror..drill-lose, 29 syncs, 29 own-topic..drill-back]
  - break: 10
  - title: On call
    slides: [28 incident, operators rotterdam..route]
farewell: Thank you
lessons:
  - Keep three copies, and require two in sync.
  - Size for the worst moment.
  - Name the cause before you change anything.
