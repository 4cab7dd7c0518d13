lab: "28"
name: operations
title: Operations
packageName: workbook.operations
minutes: 120
learn: size a cluster, find where the milliseconds go, tell a stuck consumer from a busy one, and repair a first incident
moment: Three brokers carry two hours of readings, and your predictions are shown next to what their metrics measured.

steps:
  - number: 1
    title: Size the cluster
    kind: core
    minutes: 30
    file: Sizing.java
    yours: true
    member: partitions
    hints:
      - level: question
        text: |
          Follow one record. On how many disks does it end up? How often does a broker send it? And while a group catches up, what
          do the producers do?
      - level: idea
        text: |
          For the partitions, count the records that arrive during the outage and the catch-up time, and divide by the number that
          one consumer can process in the catch-up time. For the disk, first size one replica, allowing for one extra segment, and
          then multiply by the number of replicas on the fullest broker. Use longs, divide last, and round up.
      - level: code
        text: |
          long bytesPerSecond = (long) load.recordsPerSecond() * load.bytesPerRecord();
          double oneReplica = (double) bytesPerSecond * load.retention().toSeconds() / partitions + segmentBytes;
          return (long) Math.ceil(oneReplica * Math.ceil((double) partitions * replicas / brokers));

  - number: 2
    title: Measure without flattering
    kind: core
    minutes: 25
    file: Latency.java
    member: percentileMs
    hints:
      - level: question
        text: |
          Somebody is waiting for a reading from the moment the sensor takes it. Which two fields of a trip mark the start and end
          of that wait? How long is the wait for a lost reading?
      - level: idea
        text: |
          Turn each trip into a duration, using infinity for a lost reading, and sort the durations. Work out how many readings
          the percentile covers, rounding up, and return the last of those. For the mean, convert both timers into sums.
      - level: code
        text: |
          var needed = (int) Math.ceil(sorted.length * (double) percent / 100);
          return sorted[needed - 1];

  - number: 3
    title: Raise the right alarm
    kind: core
    minutes: 20
    file: LagAlarm.java
    member: judge
    hints:
      - level: question
        text: |
          The committed offset has not moved for three minutes. What else must you know before you wake somebody?
      - level: idea
        text: |
          Check the verdicts from worst to best. LOSING needs only the last look, and STUCK needs the first and the last. For
          FALLING_BEHIND, a growing lag isn't enough: also check whether records from the previous look are still waiting.
      - level: code
        text: |
          var hasOldRecordsLeft = last.committed() < looks.get(looks.size() - 2).logEnd();

breaks:
  main: workbook.operations.ItBreaks
  mistake: null
