lab: "10"
name: clients
title: Clients
packageName: workbook.clients
minutes: 120
learn: send readings without losing one, choose when to commit, and store offsets beside the data in a database
moment: A ship loses its connection, and three consumers crash. One counts too few readings, one too many, and your database has the exact number.

steps:
  - number: 1
    title: Keep a reading until it is acknowledged
    kind: core
    minutes: 35
    file: Gateway.java
    yours: true
    member: upload
    hints:
      - level: question
        text: |
          You have called send for six readings, and flush has returned. What tells you that the second one has failed? And what
          tells you whether it can succeed the next time?
      - level: idea
        text: |
          Keep the readings in a list. In upload, one loop sends them and collects the futures. A second loop calls get on each
          future, and collects the readings that failed. Only then replace your list. If you leave the first loop early,
          do not do so for a reading that is too large: it fails every time, and the others would never get their turn. In the
          settings, one request must take less time than the whole delivery.
      - level: code
        text: |
          var left = new ArrayList<Reading>();
          for (int i = 0; i < futures.size(); i++) {
              try {
                  futures.get(i).get();
              } catch (ExecutionException e) {
                  left.add(pending.get(i));
                  if (!(e.getCause() instanceof RetriableException)) {
                      System.err.println("somebody must look at this: " + e.getCause());
                  }
              }
          }

          The settings: Map.of("acks", "all", "request.timeout.ms", 5_000, "delivery.timeout.ms", 20_000)

  - number: 2
    title: Commit before or after the work
    kind: core
    minutes: 25
    file: Monitor.java
    member: settings
    hints:
      - level: question
        text: |
          A poll has returned a1, a2, b1 and b2, and the work throws for a2. You commit nothing. What does the next poll of the
          same consumer return?
      - level: idea
        text: |
          atMostOnce: poll, commit, work. atLeastOnce: poll, work, commit. The positions are already past the
          whole poll. So if the work throws, rewind each partition in the poll, and rethrow.
      - level: code
        text: |
          } catch (RuntimeException e) {
              for (var partition : records.partitions()) {
                  consumer.seek(partition, records.records(partition).get(0).offset());
              }
              throw e;
          }

  - number: 3
    title: Store the offset with the data
    kind: core
    minutes: 30
    file: Totals.java
    member: resume
    hints:
      - level: question
        text: |
          You have the records at 5, 6 and 7, and the database has the offset 7. Which ones do you count? What if another
          consumer reads this 7 at the same time?
      - level: idea
        text: |
          For each partition of the poll: lock its offset, count the records from this offset on, and write the offset after the
          last one that you have counted. Commit at the end. In a catch block around all of it, roll back and rethrow.
      - level: code
        text: |
          long next = database.lockOffset(partition);
          for (var record : records.records(partition)) {
              if (record.offset() >= next) {
                  // count it, and move next
              }
          }
          database.writeOffset(partition, next);

  - number: 4
    title: Change a schema
    kind: stretch
    minutes: 35
    file: StatusSchemas.java
    member: version2
    hints:
      - level: question
        text: |
          An old record has a battery, and no humidity. Which two lines of a schema could reject it?
      - level: idea
        text: |
          A reader rejects a record for three reasons: it requires a field that the writer can leave out, it expects a
          different type, or it does not know a field and allows no others. Version 2 avoids all three, and canRead looks for them.
      - level: code
        text: |
          The first reason is !writer.required().containsAll(reader.required()).
          For the others, go over writer.types(), and look up each name in reader.types(): it is null for an unknown field.

breaks:
  main: workbook.clients.ItBreaks
  mistake: null
