seen: "a timer ran although another one of the same turn had cancelled it (muduo, issue 668)"
step: 2
file: Timers.java
replace: |-
  while (!timers.isEmpty() && timers.first().deadlineNanos() <= now && timers.first().number() < end) {
              timers.pollFirst().event().run();
          }
with: |-
  var due = timers.stream().filter(timer -> timer.deadlineNanos() <= now && timer.number() < end).toList();
          for (var timer : due) {
              timers.remove(timer);
              timer.event().run();
          }
caughtBy: TimersCheck.cancelled
message: "cancel cannot find it any more"
breaks: "In order. Events run in the order in which they were submitted, and timers in the order of their deadlines. None is lost."
evidence: null
