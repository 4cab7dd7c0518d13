seen: "a task waited in the queue until the time limit of epoll was over (Netty, pull request 5258)"
step: 3
file: EventLoop.java
replace: "mailbox.isEmpty() && !stopping ? timers.nanosToNext() : 0"
with: "stopping ? 0 : timers.nanosToNext()"
caughtBy: TurnCheck.eventsWait
message: "does not depend on the mailbox"
breaks: "Awake when needed. The loop waits only when it has nothing to do, and each new event wakes it."
evidence: null
