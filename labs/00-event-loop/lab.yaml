lab: "00"
name: event-loop
title: Event loop
packageName: minibroker.runtime
minutes: 105
edition: 2
changes: You write the mailbox of the event loop from an empty page, and the timers and the turn have files of their own. Measuring the longest turn is given.
learn: let one thread own a log, run timers, and serve many clients without a lock
moment: Two Kafka producers write concurrently to a broker that runs on your event loop.

steps:
  - number: 1
    title: Put a queue in front of the log
    kind: core
    minutes: 35
    file: Mailbox.java
    member: submit
    yours: true
    hints:
      - level: question
        text: |
          The loop's thread wakes up between two lines of your submit. Does it find the event? And in runEvents: an event submits another one. How do you
          notice that the new one does not belong to this turn?
      - level: idea
        text: |
          Two fields are enough: a thread-safe queue, and wakeup. In submit, first add the event, then wake the loop. In runEvents, count the
          events before the first one runs, and then remove and run that many, one at a time.
      - level: code
        text: |
          fields:     private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();  private final Runnable wakeup;
          submit:     events.add(event); wakeup.run();
          runEvents:  for (int left = events.size(); left > 0; left--) events.remove().run();

  - number: 2
    title: Run what is due
    kind: core
    minutes: 25
    file: Timers.java
    member: runDue
    hints:
      - level: question
        text: |
          Two timers have the same deadline. What must compare return, so that the TreeSet keeps both? And if a timer schedules itself again without a
          delay, when does your runDue end?
      - level: idea
        text: |
          Each timer has a number, and no two have the same. So the number breaks ties between equal deadlines. It also shows which timers are new: before the
          first one runs, remember the number that the next timer will get. In the loop, remove one timer, run it, and look at the first one again.
      - level: code
        text: |
          compare:  Long.compare(one.deadlineNanos(), other.deadlineNanos()); if that is 0, the same with number()
          runDue:   var now = clock.nanos(); var end = scheduled;
                    while there is a first timer, and its deadlineNanos() <= now, and its number() < end:
                        timers.pollFirst().event().run();

  - number: 3
    title: Take one turn
    kind: core
    minutes: 15
    file: EventLoop.java
    member: turn
    hints:
      - level: question
        text: |
          In which two cases must the network not wait? At what point can you tell?
      - level: idea
        text: |
          Call the three parts one after the other. Just before the last one, check the mailbox and `stopping`, because this turn's events
          may have changed both.
      - level: code
        text: |
          mailbox.runEvents(); timers.runDue();
          var waitNanos = mailbox.isEmpty() && !stopping ? timers.nanosToNext() : 0;
          return transport.poll(waitNanos);

breaks:
  main: minibroker.runtime.ItBreaks
  mistake: null
