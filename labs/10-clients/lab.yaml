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
          You've called send() for six readings, and flush() has returned. How can you tell that the second one failed? And how
          can you tell whether it might succeed next time?
      - level: idea
        text: |
          Keep the readings in a list. In upload(), one loop sends them and collects the futures. A second loop calls get() on
          each future and collects the readings that failed. Only then replace your list. Don't leave the first loop early because
          of a reading that is too large: it fails every time, so the others would never get their turn. In the settings, the
          timeout for one request must be shorter than the timeout for the whole delivery.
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
          A poll returns a1, a2, b1 and b2, and processing a2 throws an exception. You commit nothing. What does the same
          consumer's next poll return?
      - level: idea
        text: |
          In atMostOnce(), the order is poll, commit, process. In atLeastOnce(), it is poll, process, commit. The consumer's
          positions are already past everything the poll returned, so if processing throws, rewind each partition in the poll and
          rethrow.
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
          You have the records at offsets 5, 6 and 7, and the offset in the database is 7. Which records do you count? What if
          another consumer reads that 7 at the same time?
      - level: idea
        text: |
          For each partition in the poll, lock its offset, count the records from that offset on, and store the offset after the
          last record you counted. Commit at the end. Wrap it all in a try block, and if anything fails, roll back and rethrow.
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
          An old record has a battery field but no humidity field. Which two lines of a schema could reject it?
      - level: idea
        text: |
          A reader can reject a record for three reasons: it requires a field that the writer may leave out, it expects a
          different type, or it finds an unknown field and doesn't allow extra ones. Version 2 avoids all three, and canRead()
          checks for them.
      - level: code
        text: |
          The first reason is !writer.required().containsAll(reader.required()).
          For the others, go over writer.types(), and look up each name in reader.types(): it is null for an unknown field.

breaks:
  main: workbook.clients.ItBreaks
  mistake: null
