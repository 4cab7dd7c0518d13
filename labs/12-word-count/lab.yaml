lab: "12"
name: word-count
title: Word count
packageName: wordcount
minutes: 115
learn: count words with Kafka Streams, find the counts in a log, and count nothing twice
moment: Your program counts words on a real broker. We kill it, and another instance continues with its counts. With the Tally of step 3, no line is counted twice.

steps:
  - number: 1
    title: Count words
    kind: core
    minutes: 35
    file: WordCountTopology.java
    yours: true
    member: create
    hints:
      - level: question
        text: |
          A line comes in, and several words must come out. Which method turns one record into several? And how do you group the
          records when every line has a null key?
      - level: idea
        text: |
          Chain six calls: stream(), flatMapValues(), groupBy(), count(), toStream() and to(). Group by the word, not by the
          line's key. Pass the store's name to count().
      - level: code
        text: |
          builder.<String, String>stream(WordCountApplication.INPUT)
                  .flatMapValues(line -> WordCountApplication.words(line))
                  .groupBy((key, word) -> word)
                  .count(Materialized.as(WordCountApplication.STORE))

          Then toStream() and to(WordCountApplication.OUTPUT). The last line of the method is: return builder.build();

  - number: 2
    title: Rebuild the table from its log
    kind: core
    minutes: 25
    file: ChangelogTable.java
    member: apply
    hints:
      - level: question
        text: |
          The changelog holds the records to=1, be=1 and to=2. What does the table look like? And how do you know there is no
          fourth record?
      - level: idea
        text: |
          In apply(), store the value under its key, or remove the key if the value is null. In read(), keep calling poll() while
          the consumer's position is before `end`, and apply every record it returns.
      - level: code
        text: |
          while (consumer.position(partition) < end) {
              consumer.poll(POLL).forEach(change -> apply(table, change));
          }

  - number: 3
    title: Count each line once
    kind: core
    minutes: 25
    file: Tally.java
    member: plus
    hints:
      - level: question
        text: |
          The tally has counted line 17 of ship-1. Now line 17 of ship-1 arrives, then line 4 of ship-2. Which of the two is new?
      - level: idea
        text: |
          Look up this sender's last number. If the line's number isn't greater, return this tally. Otherwise return a new tally
          with the increased count and a copy of the map that holds the new number.
      - level: code
        text: |
          if (found.number() <= lastNumbers.getOrDefault(found.sender(), -1L)) return this;
          var numbers = new TreeMap<>(lastNumbers);

          Then put the new number into the copy, and return new Tally(count + found.times(), numbers).

  - number: 4
    title: Count by the hour
    kind: stretch
    minutes: 25
    file: HourlyTopology.java
    member: create
    hints:
      - level: question
        text: |
          A line was written at 10:59 and arrives at 11:05. Which hour do its words belong to, and how long must the count of that hour
          stay open?
      - level: idea
        text: |
          Use the same calls as in step 1, with windowedBy() between groupBy() and count(). The key that comes out of count()
          holds the word and its window, and toStream() can turn it into a string.
      - level: code
        text: |
          .windowedBy(TimeWindows.ofSizeAndGrace(WINDOW, GRACE))
          .count()
          .toStream((word, count) -> word.key() + " " + word.window().startTime())
          .to(OUTPUT, Produced.with(Serdes.String(), Serdes.Long()));

breaks:
  main: wordcount.ItBreaks
  mistake: null
