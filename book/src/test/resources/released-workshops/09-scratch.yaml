title: A broker from an empty file
kind: A day from scratch
minutes: 420
parts:
  - title: A first request
    slides: [common log..partitions, guided setup, 31 title, 31 socket, guided first-request]
  - title: Answer many clients
    slides: [31 frames..threads, guided given..write-31-1]
  - break: 15
  - title: Create topics
    slides: [guided write-31-2..answer-31-3, 31 lock, guided moment-31]
  - title: Records in, records out
    slides: [32 title, 32 header, guided write-32-1..write-32-2, 32 batches, guided answer-32-2]
  - lunch: 60
  - title: Keep the limits
    slides: [guided write-32-3, 32 limits, guided answer-32-3..moment-32]
  - title: Survive kills and retries
    slides: [33 title..failure, 33 journal, guided write-33-1, 33 layout..torn, guided write-33-2,
             33 retry, guided write-33-3..answer-33-3]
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
