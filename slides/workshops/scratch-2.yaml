title: Groups, streams and an election
kind: From scratch, day two of three
minutes: 420
parts:
  - title: Remember offsets
    slides: [guided join-2, 34 title, 34 try-group..picture, 34 failure-fetch-one..wrong-fetch-one]
  - break: 10
  - title: Let a consumer join
    slides: [34 given-group..moment]
  - break: 10
  - title: Share the partitions
    slides: [35 title, 35 picture..wrong-rebalance]
  - lunch: 60
  - title: Notice the dead
    slides: [35 given-sessions..failure-right-to-commit, guided gift-right-to-commit, 35 moment]
  - title: Run Kafka Streams
    slides: [12 changelog..repartition, guided word-count..word-count-restart, 12 counted-again]
  - break: 10
  - title: Elect a leader
    slides: [36 title, 36 picture..election]
  - break: 10
  - title: Replace it
    slides: [36 failure-recent-majority..try-kill]
  - title: Hand in
    slides: [guided hand-in-2]
cuts:
  - late: 15
    skip: [guided word-count-restart, 12 counted-again, 36 try-kill]
  - late: 30
    skip: [36 task-recent-majority..wrong-recent-majority, 36 try-kill]
farewell: Thank you
lessons:
  - A committed offset outlives its consumer.
  - A partition gets a new reader only after the old one has stopped.
  - One vote each, and a majority, make one leader.
