title: A broker that survives a kill
kind: From scratch, day one of three
minutes: 420
parts:
  - title: A first request
    slides: [common log..partitions, guided setup, 31 socket, guided first-request, 31 frames, guided given,
      31 failure-read-frame..wrong-read-frame]
  - title: Say who you are, and create topics
    slides: [31 failure-settings-self..failure-validate, guided gift-validate, 31 moment]
  - break: 10
  - title: Records in, records out
    slides: [32 title, 32 header..wrong-batches-from, 32 failure-may-send, guided gift-may-send, 32 moment]
  - lunch: 60
  - title: Survive a power loss
    slides: [33 title..failure, 33 journal..wrong-intact-entries]
  - break: 10
  - title: Store a retry once
    slides: [33 retry..wrong-require-next]
  - break: 5
  - title: Let a Fetch wait
    slides: [33 wait..moment]
  - title: Hand in
    slides: [guided hand-in-1]
  - title: Kill the leader
    slides: [guided finale..kafka]
cuts:
  - late: 15
    skip: [33 failure-fetch-waits..wrong-fetch-waits]
  - late: 30
    skip: [33 task-is-enough..wrong-is-enough, 33 failure-fetch-waits..wrong-fetch-waits]
farewell: Thank you
lessons:
  - A request is a length and some bytes.
  - Write a change down before you acknowledge it.
  - An acknowledged record survives its leader.
