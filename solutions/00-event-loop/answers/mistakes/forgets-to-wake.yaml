seen: "work is put into the queue, but nothing wakes the selector (http-kit, pull request 258)"
step: 1
file: Mailbox.java
replace: |
  events.add(event);
          wakeup.run();
with: |
  events.add(event);
caughtBy: MailboxCheck.wakes
message: "does not check the mailbox until it wakes up"
breaks: "Awake when needed. The loop waits only when it has nothing to do, and each new event wakes it."
evidence: |
  The event from another thread is ready at 200 ms, but runs at 600 ms, when a timer ends the wait. Nothing has woken the loop.
