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
          Suppose the loop's thread wakes up between two lines of your submit(). Does it find the event? And if an event submits
          another one during runEvents(), how can you tell that the new one doesn't belong to this turn?
      - level: idea
        text: |
          Two fields are enough: a thread-safe queue and `wakeup`. In submit(), add the event first and then wake the loop. In
          runEvents(), count the events before the first one runs, and then remove and run that many, one at a time.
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
          Two timers have the same deadline. What must compare() return for the TreeSet to keep both? And if a timer reschedules
          itself with no delay, when does your runDue() end?
      - level: idea
        text: |
          Each timer has a unique number, which breaks ties between equal deadlines. The number also shows which timers are new:
          before the first timer runs, remember the number that the next new timer will get. In the loop, remove one timer, run
          it, and then check which one is first now.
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
          In which two cases must the loop not wait for the network? At what point can you tell?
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
