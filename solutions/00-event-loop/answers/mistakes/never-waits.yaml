seen: "an idle server used a whole core, because its time limit was 0 (darkhttpd, pull request 8)"
step: 3
file: EventLoop.java
replace: "mailbox.isEmpty() && !stopping ? timers.nanosToNext() : 0"
with: "0"
caughtBy: TurnCheck.untilTheNextTimer
message: "the broker would use the CPU while nobody needs it"
breaks: "Awake when needed. The loop waits only if there is nothing to do, and each new event wakes it."
evidence: |
  All answers are right and fast. But `top` (or the task manager) shows that the broker's process uses a whole core while nobody talks to it.
