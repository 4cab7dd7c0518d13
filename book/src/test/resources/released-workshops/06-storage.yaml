title: A file that survives a crash
kind: Half a day
minutes: 240
parts:
  - title: Kafka in three pictures
    slides: [common demo, common log..setup]
  - title: Read a broker's file
    slides: [02 title..step-1b, 02 solution-1]
  - break: 15
  - title: Find an offset
    slides: [02 index..step-2]
  - title: Repair the file
    slides: [02 no-recovery..step-3, 02 solution-3]
  - break: 10
  - title: Kill your broker
    slides: [02 moment..page-cache, 19 blackout, 02 puzzle..at-work, common route]
farewell: Thank you
lessons:
  - Only complete batches count.
  - An index can always be rebuilt from the log.
  - A write is safe only when it is forced, or copied.
