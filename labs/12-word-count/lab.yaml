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
          records, if all lines have a null key?
      - level: idea
        text: |
          Six calls, one after the other: stream, flatMapValues, groupBy, count, toStream, to. Group by the word, not by the key of the
          line. count gets the name of the store.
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
          The changelog has the records to=1, be=1, to=2. What is the table? And how do you know that there is no fourth record?
      - level: idea
        text: |
          apply: put the value under its key, or remove the key if the value is null. read: as long as the consumer's position is before
          `end`, call poll and apply every record that it returns.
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
          Look up the last number of this sender. If the line's number is not greater, return this tally. Else return a new tally: the
          count is greater, and a copy of the map has the new number.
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
          The same calls as in step 1, with windowedBy between groupBy and count. The key that comes out of count has the word and its
          window; toStream can turn it into a string.
      - level: code
        text: |
          .windowedBy(TimeWindows.ofSizeAndGrace(WINDOW, GRACE))
          .count()
          .toStream((word, count) -> word.key() + " " + word.window().startTime())
          .to(OUTPUT, Produced.with(Serdes.String(), Serdes.Long()));

breaks:
  main: wordcount.ItBreaks
  mistake: null
