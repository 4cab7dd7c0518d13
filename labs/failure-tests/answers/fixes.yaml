# Our fixes, which `lab solution` shows. Each replaces a text that the shipped file has exactly once.
- step: 1
  file: Monitor1.java
  seen: a rejected commit is no reason to exit
  replace: |2
            consumer.commitSync();
            uncommitted = false;
  with: |2
            try {
                consumer.commitSync();
                uncommitted = false;
            } catch (CommitFailedException | RebalanceInProgressException | TimeoutException e) {
                // We try again after the next poll.
            }
- step: 1
  file: Monitor1.java
  seen: all three exceptions are Kafka's
  replace: |
    import org.apache.kafka.common.errors.WakeupException;
  with: |
    import org.apache.kafka.clients.consumer.CommitFailedException;
    import org.apache.kafka.common.errors.RebalanceInProgressException;
    import org.apache.kafka.common.errors.TimeoutException;
    import org.apache.kafka.common.errors.WakeupException;
- step: 2
  file: Monitor2.java
  seen: an unreadable record is stored before the monitor moves on
  replace: |2
                background.submit(() -> {                    // a slow dead letter shouldn't hold up the good readings
                    deadLetters.add(e);
                    return null;
                });
  with: |2
                deadLetters.add(e);
- step: 2
  file: Monitor2.java
  seen: so is a reading whose work has failed
  replace: |2
                    background.submit(() -> {
                        deadLetters.add(record, e);
                        return null;
                    });
  with: |2
                    deadLetters.add(record, e);
- step: 3
  file: Monitor3.java
  seen: only the commit after the loop remains
  replace: |2
                    // Commit what is done, so that a crash repeats less work.
                    var done = new OffsetAndMetadata(consumer.position(partition));
                    consumer.commitSync(Map.of(partition, done));
  with: ""
