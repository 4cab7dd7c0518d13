title: A broker from an empty file
kind: A day from scratch
minutes: 420
parts:
  - title: A first request
    slides: [common log..partitions, guided setup, 31 title, 31 socket, guided first-request]
  - title: Create topics
    slides: [31 frames..threads, guided given..answer-31-3, 31 lock, guided moment-31]
  - break: 15
  - title: Records in, records out
    slides: [32 title, 32 header, guided write-32-1..answer-32-1, 32 batches, guided write-32-2..answer-32-2]
  - title: Keep the limits
    slides: [32 limits, guided write-32-3..moment-32]
  - lunch: 60
  - title: Survive a power loss
    slides: [33 title..failure, 33 journal, guided write-33-1..answer-33-1, 33 torn, 33 layout, guided write-33-2..answer-33-2]
  - title: Store a retry once
    slides: [33 retry, guided write-33-3..answer-33-3b]
  - break: 15
  - title: Wait, and add a feature
    slides: [33 wait, guided write-33-4..extend]
  - title: Kill the leader
    slides: [36 picture, 37 picture, guided finale..kafka]
farewell: Thank you
lessons:
  - A request is a length and some bytes.
  - Write a change down before you acknowledge it.
  - An acknowledged record survives its leader.
