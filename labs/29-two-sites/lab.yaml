lab: "29"
name: two-sites
title: Two sites
packageName: workbook.twosites
minutes: 120
learn: switch to another site without losing a reading, translate offsets, and count duplicates only once
moment: Two ships send readings while one of two sites goes down and comes back. No reading is missing, and the monitor counts each one once.

steps:
  - number: 1
    title: Change the site, and send again
    kind: core
    minutes: 50
    file: Gateway.java
    yours: true
    member: upload
    hints:
      - level: question
        text: |
          East has acknowledged a1, but west doesn't have it. What must the next upload do with a1 while east is working? And
          after a switch to west? What do you have to remember about a1 to tell the two cases apart?
      - level: idea
        text: |
          For each reading, remember which sites are known to have it. You find that out when send() returns, or by calling has().
          An upload asks the other site what it has, sends the current site whatever it lacks, and forgets the readings that both
          have. Put has() and send() in separate try blocks. To know when to switch sites, remember when the current run of
          failures began.
      - level: code
        text: |
          private final Map<Reading, Set<Uplink>> kept = new LinkedHashMap<>();

          var missing = kept.keySet().stream().filter(reading -> !kept.get(reading).contains(current)).toList();
          try {
              current.send(missing);
              // note that current has them, and that it does not fail
          } catch (IOException e) {
              // note the time if this is the first failure. After patienceMs, exchange current and other, and count anew
          }

  - number: 2
    title: Translate the offsets
    kind: core
    minutes: 40
    file: Failover.java
    member: translate
    hints:
      - level: question
        text: |
          The consumer's offset is 490, and you know 350→100 and 500→200. Which record in the copy can you be sure it has read?
          And when the consumer was at east, under which topic name did it read the records in west's own readings topic?
      - level: idea
        text: |
          In translate(), take the last sync that isn't after the offset. If the consumer has read that sync's record, continue
          after the record; otherwise, start with it. In resume(), there are two cases. FROM.readings used to be called
          `readings`, and its syncs have the site FROM. `readings` used to be called TO.readings, and its syncs have the site TO
          and must be reversed. Never seek to before the beginning.
      - level: code
        text: |
          var isCopy = !partition.topic().equals(Reading.TOPIC);
          var before = new TopicPartition(isCopy ? Reading.TOPIC : Reading.copyFrom(to), partition.partition());
          var itsSyncs = syncs.stream()
              .filter(sync -> sync.site().equals(isCopy ? from : to) && sync.partition() == partition.partition())
              .map(sync -> isCopy ? sync : sync.reversed()).toList();
          // offsets.get(before) can be null

  - number: 3
    title: Count each reading once
    kind: stretch
    minutes: 45
    file: Monitor.java
    yours: true
    member: add
    hints:
      - level: question
        text: |
          The numbers 1 to 6 and 8 to 200,000 have arrived. That sentence needs only four numbers to say so. How can your fields
          do the same, and what changes when 7 arrives?
      - level: idea
        text: |
          For each container, keep the ranges in a TreeMap that maps each range's first number to its last. A new number can
          extend the range below it, extend the one above it, or join the two. Alternatively, keep the lowest number, the highest
          number, and the numbers missing in between.
      - level: code
        text: |
          var below = ranges.floorEntry(number);                  // null if there is none
          if (below != null && number <= below.getValue()) {
              return false;
          }
          // Does below end at number - 1? Does a range begin at number + 1?

          The pattern: "(.+\\.)?readings"

breaks:
  main: workbook.twosites.ItBreaks
  mistake: null
