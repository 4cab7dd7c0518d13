lab: "23"
name: tables-and-windows
title: Tables and windows
packageName: workbook.tables
minutes: 120
learn: average by the hour with late readings, join them with a table, and process them again
moment: Your program runs on a broker and misses a warm hour. With a longer grace period, it processes the same readings again and finds that hour.

steps:
  - number: 1
    title: Average by the hour
    kind: core
    minutes: 35
    file: HourlyAverages.java
    yours: true
    member: addTo
    hints:
      - level: question
        text: |
          Look at the chain of calls that finds a day's warmest reading. What does a row hold in your case, and what does an empty
          row look like? What must your function return for a reading that is already in the row?
      - level: idea
        text: |
          Write two statements. The first builds the table with groupByKey(), windowedBy() and aggregate(). Your function returns
          the hour unchanged if its times already include the reading's time. The second statement turns the table into a stream
          of strings and writes it out. Then return the table.
      - level: code
        text: |
          .aggregate(() -> Hour.EMPTY,
                  (container, reading, hour) -> hour.times().contains(reading.time()) ? hour : hour.plus(reading),
                  Materialized.<String, Hour, WindowStore<Bytes, byte[]>>as(ReadingsApplication.HOURS).withValueSerde(Hour.SERDE));

          Then hours.toStream((container, hour) -> Hour.key(container)), mapValues and to.

  - number: 2
    title: Report each hour once
    kind: core
    minutes: 25
    file: HourlyReports.java
    member: addTo
    hints:
      - level: question
        text: |
          At what point can an average no longer change? Which of the two rules knows when that is?
      - level: idea
        text: |
          Call suppress() on the table with untilWindowCloses(). Continue as in step 1, but have mapValues() check the size of
          hour.times().
      - level: code
        text: |
          hours.suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()).withName("open-hours"))
                  .toStream((container, hour) -> Hour.key(container))

          Then mapValues, which compares hour.times().size() with READINGS_PER_HOUR, and to.

  - number: 3
    title: Look up the limit
    kind: core
    minutes: 25
    file: Alarms.java
    member: addTo
    hints:
      - level: question
        text: |
          There are three cases: too warm, fine, and no row. Which join calls your function for all three? How do you remove the
          readings that are fine?
      - level: idea
        text: |
          Use leftJoin(). Your function returns NO_LIMIT if the container is null, the alarm if it is too warm, and null
          otherwise. A filter then removes the nulls.
      - level: code
        text: |
          readings.leftJoin(containers, (reading, container) -> container == null ? NO_LIMIT
                          : reading.celsius() > container.limit() ? tooWarm(reading, container) : null)

          Then filter((container, alarm) -> alarm != null), and to.

breaks:
  main: workbook.tables.ItBreaks
  mistake: null
