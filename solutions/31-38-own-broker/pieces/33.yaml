# The pieces of lab 33, by step. labs/MAKING-A-LAB.md explains this file.

1:
  - name: state
    file: State.java

  - name: single-node
    file: SingleNode.java

  - name: broker-has-state
    file: Broker.java
    from: "private final State state"
    to: "Broker(Node self"
    replaces: |
      private final Topics topics = new Topics();
      private final MetadataRequests metadata;
      private final ReadRequests reads = new ReadRequests(topics);

      Broker(Node self) {
          this.metadata = new MetadataRequests(topics, self);
      }

  - name: lock-state
    file: Broker.java
    from: "synchronized (state)"
    lines: 1
    replaces: |
      synchronized (topics) {

  - name: commit-changes
    file: Broker.java
    from: "case CREATE_TOPICS"
    replaces: |
      case CREATE_TOPICS -> topics.create(request);
      case PRODUCE -> topics.produce(request);

  - name: main-has-state
    file: Main.java
    from: "var state ="
    to: "var broker ="
    runs: true
    replaces: |
      var broker = new Broker(settings.self());

  - name: entry
    file: Entry.java

  - name: journal
    file: Journal.java

  - name: journal-open
    file: Journal.java
    from: "Journal(Path folder)"
    to: "private long end()"

  - name: disk
    file: Disk.java

  - name: journal-append
    file: Journal.java
    from: "void append("
    to: "int crcOf("

  - name: force
    file: Journal.java
    from: "void force()"

  - name: log-dir
    file: Settings.java
    from: "Path logDir()"

  - name: write-ahead
    file: SingleNode.java
    from: "private final Journal journal"
    to: "ApiMessage commit("
    replaces: |

      SingleNode(Settings settings, State state) {
          this.state = state;
      }

      ApiMessage commit(Request request) {
          return state.apply(request);
      }

  - name: journal-read
    file: Journal.java
    from: "Entry read("
    to: "ByteBuffer bytesBetween("

  - name: find-entries
    file: Journal.java
    from: "void findEntries()"

  - name: open-finds-entries
    file: Journal.java
    from: "findEntries();"
    to: "force();"

  - name: replay
    file: SingleNode.java
    from: "synchronized (state)"

  - name: delete
    file: Topics.java
    from: "DeleteTopicsResponseData delete("

  - name: apply-delete
    file: State.java
    from: "case DELETE_TOPICS"

  - name: commit-delete
    file: Broker.java
    from: "case CREATE_TOPICS"
    replaces: |
      case CREATE_TOPICS, PRODUCE -> cluster.commit(request);

  - name: offer-delete
    file: Versions.java
    from: "DELETE_TOPICS"

  - name: commit-entry
    file: SingleNode.java
    from: "> commitEntry("
    task: true
    test: CommitTest
    alternative: |
      try {
          return entry.applyTo(state);
      } finally {
          journal.append(entry);
          journal.force();
      }

2:
  - name: cut-tail
    file: Journal.java
    from: "if (file.length() > end())"

  - name: failing-entry
    file: Entry.java
    from: "try {"
    replaces: |
      return Optional.of(state.apply(Request.parse(request)));

  - name: heap-bytes
    file: Partition.java
    from: "long heapBytes"

  - name: heap-costs
    file: Topics.java
    from: "long OVERHEAD_BYTES"
    to: "int LARGE_BYTES"

  - name: append-copy
    file: Topics.java
    from: "long appendCopy("

  - name: count-batches
    file: Topics.java
    from: "setBaseOffset(appendCopy("
    replaces: |
      return result.setBaseOffset(partition.append((MemoryRecords) data.records()));

  - name: require-room
    file: Topics.java
    from: "void requireRoomFor("

  - name: admit
    file: Topics.java
    from: "Request admit("
    to: "long bytesToCreate("

  - name: admit-changes
    file: Broker.java
    from: "case CREATE_TOPICS"
    lines: 2
    replaces: |
      case CREATE_TOPICS, DELETE_TOPICS, PRODUCE -> cluster.commit(request);

  - name: intact-entries
    file: Journal.java
    from: "void findEntries()"
    replaces: |
      private void findEntries() throws IOException {
          while (end() + HEADER_BYTES <= file.length()) {
              var header = bytesBetween(end(), end() + HEADER_BYTES);
              var length = header.getInt(LENGTH_AT);
              var place = new Place(end(), end() + HEADER_BYTES + length, header.getInt(TERM_AT));
              places.add(place);
          }
      }
    task: true
    test: TornJournalTest
    alternative: |
      for (var left = file.length(); left >= HEADER_BYTES; left = file.length() - end()) {
          file.seek(end() + LENGTH_AT);
          var size = HEADER_BYTES + Integer.toUnsignedLong(file.readInt());
          if (size > Math.min(left, Integer.MAX_VALUE)) {
              break;
          }
          var bytes = bytesBetween(end(), end() + size);
          if (crcOf(bytes) != bytes.getInt(0)) {
              break;
          }
          places.add(new Place(end(), end() + size, bytes.getInt(TERM_AT)));
      }

3:
  - name: sequences
    file: Sequences.java

  - name: remember
    file: Sequences.java
    from: "void remember("

  - name: partition-has-sequences
    file: Partition.java
    from: "new Sequences()"

  - name: append-once
    file: Partition.java
    from: "var original ="
    to: "sequences.remember("

  - name: count-once
    file: Topics.java
    from: "var endBefore ="
    to: "partition.heapBytes +="
    replaces: |
      var offset = partition.append(MemoryRecords.readableRecords(ByteBuffer.wrap(bytes)));
      partition.heapBytes += OVERHEAD_BYTES + bytes.length * (bytes.length < LARGE_BYTES ? 1 : 2);

  - name: has-stored
    file: Partition.java
    from: "boolean hasStored("

  - name: find-retry
    file: Topics.java
    from: "boolean hasRetry("
    to: "boolean isRetry("

  - name: admit-retry
    file: Topics.java
    from: "instanceof ProduceRequestData asked"
    lines: 2
    replaces: |
      } else if (request.body().data() instanceof ProduceRequestData) {
          requireRoomFor(request.bytes().length);

  - name: original
    file: Sequences.java
    from: "originalOf("
    task: true
    test: SequencesTest
    alternative: |
      for (var stored : fromSameProducer(batch)) {
          var hasSameCount = stored.countOrNull().equals(batch.countOrNull());
          if (hasSameCount && stored.baseSequence() == batch.baseSequence()) {
              return Optional.of(stored);
          }
      }
      return Optional.empty();

  - name: require-next
    file: Sequences.java
    from: "void requireNext("
    task: true
    test: SequencesTest
    alternative: |
      if (!batch.hasProducerId()) {
          return;
      }
      var expected = 0;
      for (var stored : fromSameProducer(batch)) {
          expected = (stored.lastSequence() + 1) & Integer.MAX_VALUE;
      }
      if (batch.baseSequence() != expected) {
          throw Errors.OUT_OF_ORDER_SEQUENCE_NUMBER.exception("expected " + expected);
      }

4:
  - name: await
    file: State.java
    from: "void await("
    to: "long nowMs()"

  - name: reads-get-state
    file: ReadRequests.java
    from: "record ReadRequests("
    lines: 1
    replaces: |
      record ReadRequests(Topics topics) {

  - name: broker-passes-state
    file: Broker.java
    from: "this.reads ="
    replaces: |
      this.reads = new ReadRequests(state.topics());

  - name: is-full
    file: ReadRequests.java
    from: "boolean isFull("

  - name: notify
    file: State.java
    from: "notifyAll();"

  - name: is-enough
    file: ReadRequests.java
    from: "boolean isEnough("
    task: true
    test: WaitingFetchTest
    alternative: |
      var missing = minBytes;
      for (var topic : response.responses()) {
          for (var partition : topic.partitions()) {
              if (partition.errorCode() != 0) {
                  return true;
              }
              missing -= partition.records().sizeInBytes();
          }
      }
      return missing <= 0;

  - name: fetch-waits
    file: ReadRequests.java
    from: "FetchResponseData fetch("
    replaces: |
      FetchResponseData fetch(Request request) {
          var asked = request.data(FetchRequestData.class);
          return readAll(asked);
      }
    task: true
    points: false
    typed: ReadRequests.fetch
    test: LongPollTest
    alternative: |
      var asked = request.data(FetchRequestData.class);
      var beganMs = State.nowMs();
      while (true) {
          var response = readAll(asked);
          var leftMs = asked.maxWaitMs() - (State.nowMs() - beganMs);
          if (leftMs <= 0 || isFull(response, asked) || isEnough(response, asked.minBytes())) {
              return response;
          }
          state.await(leftMs);
      }
