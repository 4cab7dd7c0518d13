seen: "all events are copied, the queue is cleared, and then the copies run"
step: 1
file: Mailbox.java
replace: |-
  for (int left = events.size(); left > 0; left--) {
              events.remove().run();
          }
with: |-
  var all = java.util.List.copyOf(events);
          events.clear();
          all.forEach(Runnable::run);
caughtBy: MailboxCheck.failure
message: "all events of a turn leave the queue together"
breaks: "In order. Events run in the order in which they were submitted, and timers in the order of their deadlines. None is lost."
evidence: null
