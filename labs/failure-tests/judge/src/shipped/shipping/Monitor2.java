package shipping;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;

/**
 * An exercise: this copy of {@link Monitor} has a bug, so don't use it at work.
 *
 * <p>It should keep running through a rebalance, and process each reading at least once or put it into the dead-letter topic.
 */
final class Monitor2 {
    static final int ATTEMPTS = 3;
    private static final Duration POLL = Duration.ofMillis(100);

    /** The record at which a partition has stopped. */
    private record Retry(long offset, int failures, long dueNanos) {}

    private final Consumer<String, Integer> consumer;
    private final DeadLetters deadLetters;
    private final Duration firstPause;
    private final Work work;
    private final Map<TopicPartition, Retry> retries = new HashMap<>();
    private final ExecutorService background = Executors.newSingleThreadExecutor();
    private boolean uncommitted;

    /** @param firstPause after the first failure of a record; each further pause is twice as long */
    Monitor2(Properties settings, DeadLetters deadLetters, Duration firstPause, Work work) {
        this.consumer = new KafkaConsumer<>(settings);
        this.deadLetters = deadLetters;
        this.firstPause = firstPause;
        this.work = work;
    }

    /** Runs until {@link #stop}. */
    void run() throws ExecutionException, InterruptedException {
        try (consumer) {                                 // close leaves the group, so that another member takes over now
            consumer.subscribe(List.of(Settings.READINGS));
            while (true) {
                consumer.resume(consumer.paused().stream().filter(this::isDue).toList());
                pollOnce();
            }
        } catch (WakeupException e) {
            // stop was called
        } finally {
            background.shutdown();
            background.awaitTermination(1, TimeUnit.MINUTES);
        }
    }

    /** Any thread may call this. */
    void stop() {
        consumer.wakeup();
    }

    private void pollOnce() throws ExecutionException, InterruptedException {
        try {
            var records = consumer.poll(POLL);
            for (var partition : records.partitions()) {
                process(partition, records.records(partition));
            }
            uncommitted |= !records.isEmpty();
        } catch (RecordDeserializationException e) {
            background.submit(() -> {                    // a slow dead letter shouldn't hold up the good readings
                deadLetters.add(e);
                return null;
            });
            consumer.seek(e.topicPartition(), e.offset() + 1);
            uncommitted = true;
        }
        if (uncommitted) {
            commit();
        }
    }

    private void process(TopicPartition partition, List<ConsumerRecord<String, Integer>> records)
            throws ExecutionException, InterruptedException {
        for (var record : records) {
            try {
                work.process(record.key(), record.value());
            } catch (InterruptedException e) {
                throw e;                                 // this is not the record's fault
            } catch (Exception e) {
                var retry = retries.get(partition);
                var failures = retry != null && retry.offset() == record.offset() ? retry.failures() + 1 : 1;
                if (failures < ATTEMPTS) {
                    var pause = firstPause.multipliedBy(1L << (failures - 1));
                    retries.put(partition, new Retry(record.offset(), failures, System.nanoTime() + pause.toNanos()));
                    consumer.seek(partition, record.offset());
                    consumer.pause(List.of(partition));
                    return;
                }
                background.submit(() -> {
                    deadLetters.add(record, e);
                    return null;
                });
            }
        }
    }

    private boolean isDue(TopicPartition partition) {
        return System.nanoTime() - retries.get(partition).dueNanos() >= 0;
    }

    /** Commits the positions. That of a paused partition is its failed record. */
    private void commit() {
        try {
            consumer.commitSync();
            uncommitted = false;
        } catch (CommitFailedException | RebalanceInProgressException | TimeoutException e) {
            // We try again after the next poll.
            // If a partition has moved by then, its new owner repeats these records.
        }
    }
}
