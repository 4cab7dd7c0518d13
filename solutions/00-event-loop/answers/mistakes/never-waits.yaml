seen: "an idle server used a whole core, because its time limit was 0 (darkhttpd, pull request 8)"
step: 3
file: EventLoop.java
replace: "mailbox.isEmpty() && !stopping ? timers.nanosToNext() : 0"
with: "0"
caughtBy: TurnCheck.untilTheNextTimer
message: "the broker would use the CPU while nobody needs it"
breaks: "Awake when needed. The loop waits only when it has nothing to do, and each new event wakes it."
evidence: |
  Everything is handled in time, but the loop takes about 90,000 turns where about 100 are enough: one for each part of the job, and a few more. It never waits, so it uses a whole core.
