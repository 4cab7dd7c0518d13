lab: "28"
name: operations
title: Operations
packageName: workbook.operations
minutes: 120
learn: size a cluster, find where the milliseconds go, tell a stuck consumer from a busy one, and repair a first incident
moment: Three brokers carry two hours of readings, and your predictions stand beside what their metrics have measured.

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
          Partitions: the records of the outage and of the time to catch up, divided by what one consumer processes in the time
          to catch up. Disk: first one replica, with one more segment; then the replicas of the fullest broker. Compute with
          long, divide last, and round up.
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
          Somebody waits for a reading from the moment the sensor has it. Which two fields of a trip are their wait?
          How long do they wait for one that is lost?
      - level: idea
        text: |
          Turn each trip into a time, with infinity for a lost one, and sort the times. Find how many readings make up the share,
          rounded up, and return the last of these. For the mean, turn both timers into sums.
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
          Go from the worst verdict to the best. The last look is enough for LOSING, and the first and the last for STUCK. For
          FALLING_BEHIND, a lag that has grown is not enough: also ask whether records from the previous look are still waiting.
      - level: code
        text: |
          var hasOldRecordsLeft = last.committed() < looks.get(looks.size() - 2).logEnd();

breaks:
  main: workbook.operations.ItBreaks
  mistake: null
