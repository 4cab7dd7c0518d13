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
    slides: [guided write-31-2, 31 lock, guided write-31-3]
  - title: Take records
    slides: [32 title, 32 batches..header, guided write-32-1]
  - lunch: 60
  - title: Give them back
    slides: [guided write-32-2, 32 limits, guided write-32-3]
  - title: Survive a kill
    slides: [33 title..failure, 33 journal, guided write-33-1, 33 layout..torn, guided write-33-2]
  - break: 15
  - title: Retry, and wait
    slides: [33 retry, guided write-33-3, 33 wait, guided write-33-4..moment]
  - title: Kill the leader
    slides: [36 picture, 37 picture, guided finale..kafka]
farewell: Thank you
lessons:
  - A request is a length and some bytes.
  - Write a change down before you acknowledge it.
  - An acknowledged record survives its leader.
