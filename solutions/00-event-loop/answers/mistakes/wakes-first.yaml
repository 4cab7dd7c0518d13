seen: "the loop is woken before the event is in the queue"
step: 1
file: Mailbox.java
replace: |
  events.add(event);
          wakeup.run();
with: |
  wakeup.run();
          events.add(event);
caughtBy: MailboxCheck.wakes
message: "wakeup runs before the event is added"
breaks: "Awake when needed. The loop waits only when it has nothing to do, and each new event wakes it."
evidence: null
