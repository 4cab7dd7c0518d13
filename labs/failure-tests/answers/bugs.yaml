# The monitors with their bugs are made from one correct source. A copy gets its own class name, keeps only the book's tags that
# are listed, and is then edited. Each edit replaces a text that the copy has exactly once. CONTRIBUTING.md has the command.
source: labs/take-it-to-work/src/main/java/shipping/Monitor.java
editsOfAll:
  - replace: |2
      /** Processes each reading at least once and in order, or puts it into the dead-letter topic. It never sleeps. */
    with: |2
      /**
       * An exercise: this copy of {@link Monitor} has a bug, so don't use it at work.
       *
       * <p>It should keep running through a rebalance, and process each reading at least once or put it into the dead-letter topic.
       */
copies:
  - name: Monitor1
    tags: []
    edits:
      - replace: |2
          import org.apache.kafka.clients.consumer.CommitFailedException;
        with: ""
      - replace: |2
          import org.apache.kafka.common.errors.RebalanceInProgressException;
        with: ""
      - replace: |2
          import org.apache.kafka.common.errors.TimeoutException;
        with: ""
      - replace: |2
                  try {
                      consumer.commitSync();
                      uncommitted = false;
                  } catch (CommitFailedException | RebalanceInProgressException | TimeoutException e) {
                      // We try again after the next poll.
                      // If a partition has moved by then, its new owner repeats these records.
                  }
        with: |2
                  consumer.commitSync();
                  uncommitted = false;
  - name: Monitor2
    tags: []
    edits:
      - replace: |2
          import java.util.concurrent.ExecutionException;
        with: |2
          import java.util.concurrent.ExecutionException;
          import java.util.concurrent.ExecutorService;
          import java.util.concurrent.Executors;
          import java.util.concurrent.TimeUnit;
      - replace: |2
              private final Map<TopicPartition, Retry> retries = new HashMap<>();
        with: |2
              private final Map<TopicPartition, Retry> retries = new HashMap<>();
              private final ExecutorService background = Executors.newSingleThreadExecutor();
      - replace: |2
              /**
               * Runs until {@link #stop}.
               *
               * @throws ExecutionException if a dead letter cannot be stored. Then its record is not committed
               */
        with: |2
              /** Runs until {@link #stop}. */
      - replace: |2
                      // stop was called
        with: |2
                      // stop was called
                  } finally {
                      background.shutdown();
                      background.awaitTermination(1, TimeUnit.MINUTES);
      - replace: |2
                      deadLetters.add(e);
        with: |2
                      background.submit(() -> {                    // a slow dead letter shouldn't hold up the good readings
                          deadLetters.add(e);
                          return null;
                      });
      - replace: |2
                          deadLetters.add(record, e);
        with: |2
                          background.submit(() -> {
                              deadLetters.add(record, e);
                              return null;
                          });
  - name: Monitor3
    tags: [poll]
    edits:
      - replace: |2
          import org.apache.kafka.clients.consumer.KafkaConsumer;
        with: |2
          import org.apache.kafka.clients.consumer.KafkaConsumer;
          import org.apache.kafka.clients.consumer.OffsetAndMetadata;
      - replace: |2
                          pollOnce();
        with: |2
                          try {
                              pollOnce();
                          } catch (CommitFailedException | RebalanceInProgressException | TimeoutException e) {
                              // We try again after the next poll.
                              // If a partition has moved by then, its new owner repeats these records.
                          }
      - replace: |2
                      var records = consumer.poll(POLL);
        with: |2
                      var records = consumer.poll(POLL);
                      uncommitted |= !records.isEmpty();
      - replace: |2
                      }
                      uncommitted |= !records.isEmpty();
        with: |2
                          // Commit what is done, so that a crash repeats less work.
                          var done = new OffsetAndMetadata(consumer.position(partition));
                          consumer.commitSync(Map.of(partition, done));
                      }
      - replace: |2
                  try {
                      consumer.commitSync();
                      uncommitted = false;
                  } catch (CommitFailedException | RebalanceInProgressException | TimeoutException e) {
                      // We try again after the next poll.
                      // If a partition has moved by then, its new owner repeats these records.
                  }
        with: |2
                  consumer.commitSync();
                  uncommitted = false;
