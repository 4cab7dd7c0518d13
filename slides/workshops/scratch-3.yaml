title: A cluster that loses nothing
kind: From scratch, day three of three
minutes: 420
parts:
  - title: The follower's side
    slides: [guided join-3, 37 title, 37 picture..wrong-store]
  - break: 10
  - title: The leader's side
    slides: [37 given-numbers..try-copies]
  - lunch: 60
  - title: Take over
    slides: [38 title..failure, 38 given-empty-entry..wrong-has-committed]
  - title: Refuse a stale node
    slides: [38 failure-is-newer..wrong-is-newer]
  - break: 10
  - title: Repair its journal
    slides: [38 failure-make-room..given-pause]
  - title: The exam
    slides: [38 moment..exam]
  - title: Hand in
    slides: [guided hand-in-3]
  - break: 10
  - title: How Kafka stays available
    slides: [guided availability, 13 in-sync, 19 failure, 19 settings..rows, 19 voters, 19 racks]
  - title: And on Kubernetes
    slides: [guided pods, 26 address, guided pod-address, 26 solution-2, 26 operator, guided next]
cuts:
  - late: 15
    skip: [19 rows, 19 voters]
  - late: 30
    skip: [19 rows, 19 voters, 19 racks, guided pod-address, 26 solution-2]
farewell: Thank you
lessons:
  - Acknowledge only what a majority has.
  - Elect only a node that lacks none of it.
  - Kubernetes replaces pods, and replicas keep you available.
