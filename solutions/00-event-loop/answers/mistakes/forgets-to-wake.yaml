seen: "work is put into the queue, but nothing wakes the selector (http-kit, pull request 258)"
step: 1
file: Mailbox.java
replace: |
  events.add(event);
          wakeup.run();
with: |
  events.add(event);
caughtBy: MailboxCheck.wakes
message: "does not look into the mailbox before it wakes up"
breaks: "Awake when needed. The loop waits only if there is nothing to do, and each new event wakes it."
evidence: |
  Everything is done, but late: 40 readings take seconds, where other brokers need a tenth of a second, and the process hardly uses the CPU. An answer
  waits until something else happens on the network.
