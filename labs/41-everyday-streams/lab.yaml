lab: "41"
name: everyday-streams
title: Everyday stream processing
packageName: workbook.everyday
minutes: 120
learn: read JSON, keep bad records in a dead-letter topic, and report silent containers with a store and a timer
moment: Your watchdog runs on a broker and is restarted without its disk. It reports each silent container once, and loses no bad record.

steps:
  - number: 1
    title: Read JSON, and repartition it
    kind: core
    minutes: 30
    file: JsonReadings.java
    member: serde
    hints:
      - level: question
        text: |
          What do your two functions do with null? Which timestamp can a record have if its reading has none? And does a
          record move to another partition when you only change its key?
      - level: idea
        text: |
          Both functions of the serde return null for null, and wrap Jackson's IOException in a SerializationException. The
          extractor falls back on the record's timestamp, which can be -1. After selectKey(), call repartition() with your serde.
      - level: code
        text: |
          .withTimestampExtractor((record, partitionTime) ->
                  record.value() instanceof Reading reading && reading.hasUsableTime()
                          ? reading.time().toEpochMilli() : Math.max(0, record.timestamp()))

          .repartition(Repartitioned.with(Serdes.String(), serde(Reading.class)).withName("by-container"))

  - number: 2
    title: Keep the bad records
    kind: core
    minutes: 25
    file: DeadLetters.java
    member: configure
    without: [1]
    hints:
      - level: question
        text: |
          Only a handler gets the original bytes. What must your check do to get the handler called? And how can the handler tell
          that the cause was your check and not a bug somewhere else?
      - level: idea
        text: |
          You need all three settings. In check(), throw an exception of your own class, for example from peek(). The handler asks
          for a dead letter only for exceptions of that class.
      - level: code
        text: |
          settings.put("processing.exception.handler", Handler.class);

          private static final class UnusableReading extends RuntimeException {}

          return exception instanceof UnusableReading ? super.handleError(context, record, exception) : Response.fail();

  - number: 3
    title: Report a silent container
    kind: core
    minutes: 35
    file: SilentContainers.java
    yours: true
    member: addTo
    without: [1]
    hints:
      - level: question
        text: |
          The timer sees only the store. What must a row contain for the timer to decide whether to report the container, and with
          what text? Which clock keeps moving when nobody sends anything?
      - level: idea
        text: |
          A row has three fields: the wall-clock time when the last reading arrived, the latest measurement time, and whether the
          silence has been reported. process() writes the row. A wall-clock timer goes through all the rows on every tick.
      - level: code
        text: |
          record LastSeen(long arrivedMs, Instant measured, boolean reported) {}

          In the timer, for each row:

          var silentMs = nowMs - last.arrivedMs();
          if (!last.reported() && silentMs >= timeouts.silence().toMillis()) {
              context().forward(new Record<>(container, Watchdog.silentSince(last.measured()), nowMs));
              store.put(container, new LastSeen(last.arrivedMs(), last.measured(), true));
          }

          Then compare silentMs with the ttl.

  - number: 4
    title: Test it with TopologyTestDriver
    kind: stretch
    minutes: 25
    file: WatchdogTest.java
    member: reportsEachSilenceOnce
    without: [1, 2, 3]
    hints:
      - level: question
        text: |
          For each of the four bugs, at which minute does the output first differ from the correct output?
      - level: idea
        text: |
          Send a reading, and look at the output three times: just before the 30 minutes are over, just after, and much later.
          Then send another reading, and let the container fall silent again.
      - level: code
        text: |
          readings.pipeInput("ship-1", READING);
          driver.advanceWallClockTime(Duration.ofMinutes(29));
          assertEquals(List.of(), alarms.readValuesToList());

breaks:
  main: workbook.everyday.ItBreaks
  mistake: null
