lab: "06"
name: fetch
title: Fetch
packageName: minibroker.fetch
minutes: 110
edition: 2
changes: You write the purgatory from an empty page, then decide how far a client may read and when a request is answered. Size limits are an extra step, and finding an offset by time is given.
learn: let a request wait at the broker until there is something new, at no cost to others
moment: An unmodified consumer waits in your purgatory and gets a reading as soon as it is written.

steps:
  - number: 1
    title: Hold a request until it can be answered
    kind: core
    minutes: 40
    file: Purgatory.java
    member: completeOrWait
    yours: true
    hints:
      - level: question
        text: |
          Three events can end a request's wait: one of its keys is woken, it times out, or its client disconnects. What must your
          purgatory remove in each case? And how does wake() find the requests for one key without looking at all the others?
      - level: idea
        text: |
          Write a small class that holds a waiting request, its keys and its timer. Keep a map from each key to its requests. All
          three events call one private method, which removes a request from all its keys, drops any key with no requests left,
          and cancels the timer. In wake(), iterate over a copy of the key's requests.
      - level: code
        text: |
          fields:          private final Map<K, Set<Parked>> parkedByKey = new LinkedHashMap<>();      Parked has: waiting, keys, deadline
          completeOrWait:  if (waiting.tryComplete()) return;
                           for each key: parkedByKey.computeIfAbsent(key, k -> new LinkedHashSet<>()).add(parked);
                           parked.deadline = loop.schedule(maxWaitMs, () -> { forget(parked); waiting.expire(); });
                           waiting.parked(() -> forget(parked));
          wake:            for (var parked : List.copyOf(requests of the key)) if it is still there, and parked.waiting.tryComplete(): forget(parked);

  - number: 2
    title: Decide how far a client may read
    kind: core
    minutes: 15
    file: FetchRole.java
    member: bound
    hints:
      - level: question
        text: |
          Five records have been written, and three of them are on all in-sync replicas. What is the first offset that a consumer
          must not read? And how do the other two records reach the followers?
      - level: idea
        text: |
          `this` is one of three roles, and each role is bounded by one of the four offsets. The log start is never the answer. A
          record becomes committed because the followers have read it, so a follower must be able to read records that aren't
          committed yet.
      - level: code
        text: |
          return switch (this) {
              case CONSUMER_UNCOMMITTED -> offsets.highWatermark();
              case CONSUMER_COMMITTED -> ...
              case FOLLOWER -> ...
          };

  - number: 3
    title: Answer when there is enough
    kind: core
    minutes: 25
    file: PendingFetch.java
    member: tryComplete
    without: [4]
    hints:
      - level: question
        text: |
          You've read all the partitions, and there isn't enough data. Each Reading keeps a file open. Who still needs them?
      - level: idea
        text: |
          In tryComplete(), read once and add up the bytes. If there are enough, or if the client must not wait, answer with those
          readings and return true. Otherwise, release them all and return false. In expire(), just read and answer.
      - level: code
        text: |
          tryComplete:  var readings = reader.readAll(); var bytes = readings.stream().mapToLong(Reading::sizeInBytes).sum();
                        if (bytes >= minBytes || mustNotWait(readings)) { answer(readings); return true; }
                        readings.forEach(Reading::release); return false;
          expire:       answer(reader.readAll());

  - number: 4
    title: Fill the response
    kind: stretch
    minutes: 15
    file: FetchReader.java
    member: readAll
    hints:
      - level: question
        text: |
          The first partition has no records, and the second one has a batch that is larger than the limit. Which batch comes first in the response?
      - level: idea
        text: |
          Keep a running total of the bytes in your readings. That one number is enough: it tells you how much room is left, and
          while it is 0, the response contains no batch yet.
      - level: code
        text: |
          var bytes = 0;
          for (var each : asked) { var reading = read(each, maxBytes - bytes, bytes == 0); bytes += reading.sizeInBytes(); ... }

breaks:
  main: minibroker.fetch.ItBreaks
  mistake: null
