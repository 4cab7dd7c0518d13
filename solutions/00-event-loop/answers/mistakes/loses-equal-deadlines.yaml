seen: "timers with the same remaining time replaced each other in a sorted set (Reactor, pull request 277)"
step: 2
file: Timers.java
replace: "return byDeadline != 0 ? byDeadline : Long.compare(one.number(), other.number());"
with: "return byDeadline;"
caughtBy: TimersCheck.sameTime
message: "compare may return 0 only for the same timer"
breaks: "In order. Events run in the order in which they were submitted, and timers in the order of their deadlines. None is lost."
evidence: |
  Timer b never runs. It has the same deadline as timer a, and was lost when it was scheduled.
