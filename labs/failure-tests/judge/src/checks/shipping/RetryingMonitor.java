package shipping;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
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
 * Keeps the promise of {@link Monitor} in another way. Whatever fails, a dead letter or a commit, it goes back and does all that
 * isn't committed again. So it doesn't stop when a dead letter is refused, but it repeats readings.
 */
final class RetryingMonitor {
    private final Consumer<String, Integer> consumer;
    private final DeadLetters deadLetters;
    private final Work work;
    private final Map<TopicPartition, Long> firstUncommitted = new HashMap<>();

    RetryingMonitor(Properties settings, DeadLetters deadLetters, Duration unusedPause, Work work) {
        this.consumer = new KafkaConsumer<>(settings);
        this.deadLetters = deadLetters;
        this.work = work;
    }

    void run() throws InterruptedException {
        try (consumer) {
            consumer.subscribe(List.of(Settings.READINGS));
            while (true) {
                try {
                    pollOnce();
                } catch (ExecutionException | CommitFailedException | RebalanceInProgressException | TimeoutException _) {
                    firstUncommitted.keySet().retainAll(consumer.assignment());
                    firstUncommitted.forEach(consumer::seek);
                }
                firstUncommitted.clear();
            }
        } catch (WakeupException _) {
            // stop was called
        }
    }

    void stop() {
        consumer.wakeup();
    }

    private void pollOnce() throws ExecutionException, InterruptedException {
        try {
            var records = consumer.poll(Duration.ofMillis(100));
            records.partitions().forEach(each -> firstUncommitted.put(each, records.records(each).getFirst().offset()));
            for (var record : records) {
                process(record, Monitor.ATTEMPTS);
            }
        } catch (RecordDeserializationException e) {
            firstUncommitted.put(e.topicPartition(), e.offset());
            deadLetters.add(e);
            consumer.seek(e.topicPartition(), e.offset() + 1);
        }
        if (!firstUncommitted.isEmpty()) {
            consumer.commitSync();
        }
    }

    private void process(ConsumerRecord<String, Integer> record, int attempts) throws ExecutionException, InterruptedException {
        try {
            work.process(record.key(), record.value());
        } catch (Exception e) {
            if (attempts > 1) {
                process(record, attempts - 1);
            } else {
                deadLetters.add(record, e);
            }
        }
    }
}
