# The pieces of lab 32, by step. labs/MAKING-A-LAB.md explains this file.

1:
  - name: offer-produce
    file: Versions.java
    from: "INIT_PRODUCER_ID"
    to: "PRODUCE, 8"

  - name: producer-id
    file: Topics.java
    from: "newProducerId()"

  - name: handle-producer-id
    file: Broker.java
    from: "case INIT_PRODUCER_ID"
    runs: true

  - name: partition
    file: Partition.java

  - name: append
    file: Partition.java
    from: "long append("

  - name: only-batch
    file: Partition.java
    from: "MutableRecordBatch onlyBatchOf("

  - name: topics-have-partitions
    file: Topics.java
    from: "byName = new TreeMap"
    to: "Partition partition("
    replaces: |
      private final Map<String, Integer> byName = new TreeMap<>();

      /** Returns the number of partitions, or 0 if there is no such topic. */
      int partitionCount(String topic) {
          return byName.getOrDefault(topic, 0);
      }

  - name: create-partitions
    file: Topics.java
    from: "byName.put("
    replaces: |
      byName.put(topic.name(), count);

  - name: produce
    file: Topics.java
    from: "ProduceResponseData produce("

  - name: produce-one
    file: Topics.java
    from: "private PartitionProduceResponse append("

  - name: handle-produce
    file: Broker.java
    from: "case PRODUCE"

  - name: no-acks
    file: Broker.java
    from: "produce.acks() == 0"

  - name: no-refusal
    file: Request.java
    from: "ApiMessage refusal("
    replaces: |
      /** Returns a response with this error in all its parts. */
      ApiMessage refusal(ApiException error) {
          return body.getErrorResponse(error).data();
      }

  - name: produce-from-0
    file: Versions.java
    from: ".setMinVersion("
    replaces: |
      .setMinVersion(api.oldestVersion())

  - name: store-batch
    file: Partition.java
    from: "long storeBatch("
    task: true
    test: PartitionTest
    alternative: |
      var first = endOffset();
      var last = first + batch.lastOffset() - batch.baseOffset();
      byLastOffset.put(last, records);
      batch.setLastOffset(last);
      return first;

2:
  - name: list-offsets
    file: ReadRequests.java

  - name: find-offset
    file: ReadRequests.java
    from: "ListOffsetsPartitionResponse findOffset("

  - name: first-since
    file: Partition.java
    from: "firstSince("

  - name: offer-reads
    file: Versions.java
    from: "LIST_OFFSETS"
    to: "FETCH, 11"

  - name: broker-has-reads
    file: Broker.java
    from: "private final ReadRequests reads"

  - name: handle-list-offsets
    file: Broker.java
    from: "case LIST_OFFSETS"
    runs: true

  - name: read
    file: Partition.java
    from: "MemoryRecords read("

  - name: fetch
    file: ReadRequests.java
    from: "FetchResponseData fetch("
    to: "FetchResponseData readAll("

  - name: read-one
    file: ReadRequests.java
    from: "PartitionData readOne("

  - name: handle-fetch
    file: Broker.java
    from: "case FETCH"

  - name: batches-from
    file: Partition.java
    from: "> batchesFrom("
    task: true
    test: PartitionTest
    alternative: |
      var needed = new java.util.ArrayDeque<MemoryRecords>();
      for (var entry : byLastOffset.descendingMap().entrySet()) {
          if (entry.getKey() < offset) {
              break;
          }
          needed.addFirst(entry.getValue());
      }
      if (offset < 0 || needed.isEmpty() && offset != endOffset()) {
          throw Errors.OFFSET_OUT_OF_RANGE.exception();
      }
      return needed;

3:
  - name: read-takes-limit
    file: Partition.java
    from: "MemoryRecords read("
    lines: 1
    replaces: |
      MemoryRecords read(long offset) {

  - name: read-stops
    file: Partition.java
    from: "if (!maySend("

  - name: read-one-takes-limit
    file: ReadRequests.java
    from: "PartitionData readOne("
    lines: 2
    replaces: |
      private PartitionData readOne(String topic, FetchPartition asked) {

  - name: read-one-passes-limit
    file: ReadRequests.java
    from: "partition.read("
    replaces: |
      return result.setRecords(partition.read(asked.fetchOffset()));

  - name: response-limit
    file: ReadRequests.java
    from: "var limit ="
    to: "for (var topic"
    replaces: |
      for (var topic : asked.topics()) {
          var results = new FetchableTopicResponse().setTopic(topic.topic());
          for (var partition : topic.partitions()) {
              results.partitions().add(readOne(topic.topic(), partition));
          }
          response.responses().add(results);
      }

  - name: own-limit
    file: ReadRequests.java
    from: "int MAX_FETCH_BYTES"

  - name: stop
    file: Main.java
    from: "private static void stop("

  - name: stop-on-failure
    file: Main.java
    from: "setDefaultUncaughtExceptionHandler"

  - name: may-send
    file: Partition.java
    from: "boolean maySend("
    task: true
    test: FetchLimitTest
    alternative: |
      long room = (long) maxBytes - usedBytes;
      if (atLeastOne && usedBytes < 1) {
          room = Long.MAX_VALUE;
      }
      return room >= nextBytes;
