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
    runs: true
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
    runs: true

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

2:
  - name: torn-length
    file: Journal.java
    from: "if (length < 0"

  - name: torn-crc
    file: Journal.java
    from: "if (header.getInt(0)"
    runs: true

  - name: cut-tail
    file: Journal.java
    from: "if (file.length() > end())"
    runs: true

  - name: failing-entry
    file: Entry.java
    from: "try {"
    replaces: |
      return Optional.of(state.apply(Request.parse(request)));

3:
  - name: sequences
    file: Sequences.java

  - name: remember
    file: Sequences.java
    from: "void remember("

  - name: require-next
    file: Sequences.java
    from: "void requireNext("

  - name: partition-has-sequences
    file: Partition.java
    from: "new Sequences()"

  - name: append-once
    file: Partition.java
    from: "var original ="
    to: "sequences.remember("

  - name: original
    file: Sequences.java
    from: "originalOf("
    task: true
    alternative: |
      for (var stored : fromSameProducer(batch)) {
          var hasSameCount = stored.countOrNull().equals(batch.countOrNull());
          if (hasSameCount && stored.baseSequence() == batch.baseSequence()) {
              return Optional.of(stored);
          }
      }
      return Optional.empty();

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

  - name: fetch-waits
    file: ReadRequests.java
    from: "var deadlineMs"
    to: "return response;"
    replaces: |
      return readAll(asked);

  - name: notify
    file: State.java
    from: "notifyAll();"

  - name: is-enough
    file: ReadRequests.java
    from: "boolean isEnough("
    task: true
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
