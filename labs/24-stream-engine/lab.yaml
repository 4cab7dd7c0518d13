lab: "24"
name: stream-engine
title: A stream engine
packageName: ministreams
minutes: 115
learn: build a small Kafka Streams, with a task and a store for each partition
moment: Your engine counts words until it is killed. Another process restores its stores and continues. Kafka Streams gets the same counts.

steps:
  - number: 1
    title: Run one partition
    kind: core
    minutes: 35
    file: Task.java
    yours: true
    without: [2]
    member: Task
    hints:
      - level: question
        text: |
          The first node returns three records. How many times is the second node called, and with what? And once the record at
          offset 7 has been processed, which record does the next instance need?
      - level: idea
        text: |
          Keep the sub-topology, the delivery, the store and the next offset in fields. In process(), start with a list containing
          one KeyValue. For each node, pass it every element and replace the list with the results. Send whatever is in the list
          at the end.
      - level: code
        text: |
          var records = List.of(new KeyValue(input.key(), input.value()));
          for (var node : part.nodes()) {
              var results = new ArrayList<KeyValue>();
              records.forEach(record -> results.addAll(node.process(record, store)));
              records = results;
          }

          Send each with new ProducerRecord<>(part.sink(), null, input.timestamp(), key, value), and remember input.offset() + 1.

  - number: 2
    title: Log each change
    kind: core
    minutes: 20
    file: Store.java
    member: put
    hints:
      - level: question
        text: |
          Both methods change rows. What does one of them do that the other doesn't?
      - level: idea
        text: |
          Write a private method that puts a row into the map or removes it. put() calls that method and then sends a record with
          the partition number. restore() passes the method to replay().
      - level: code
        text: |
          put:      apply(key, value);
                    delivery.send(new ProducerRecord<>(changelog.topic(), changelog.partition(), key, value));
          restore:  changelogs.replay(changelog, this::apply);

  - number: 3
    title: Commit in the right order
    kind: core
    minutes: 25
    file: AtLeastOnce.java
    member: send
    hints:
      - level: question
        text: |
          After which line of commit() can you be sure that all callbacks have run? What does your field hold if one record fails
          and the next one is stored?
      - level: idea
        text: |
          The callback sets `failure` only if it gets an exception. commit() flushes, checks `failure`, and then calls
          commitSync(), catching the two exceptions that a rebalance can cause.
      - level: code
        text: |
          producer.send(record, (stored, exception) -> { if (exception != null) failure = exception; });

          In commit, before commitSync:
          producer.flush();
          if (failure != null) throw new KafkaException("a result was not stored", failure);

breaks:
  main: ministreams.ItBreaks
  mistake: null
