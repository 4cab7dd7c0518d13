package brokerfromscratch.brokers;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads partitions from their first record to their end. */
public final class WholeTopic {
    private static final Duration POLL = Duration.ofMillis(100);

    private WholeTopic() {}

    /**
     * Passes on all records that these partitions have when the call begins. The records of each partition are in order.
     *
     * @return false if the consumer has not advanced for {@code timeout}
     */
    public static <K, V> boolean read(Consumer<K, V> consumer, List<TopicPartition> partitions, Duration timeout,
            java.util.function.Consumer<ConsumerRecord<K, V>> reader) {
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
        var ends = consumer.endOffsets(partitions);
        var advancedNanos = System.nanoTime();
        while (unread(consumer, ends) > 0) {
            var before = unread(consumer, ends);
            consumer.poll(POLL).forEach(reader);
            if (unread(consumer, ends) < before) {
                advancedNanos = System.nanoTime();
            } else if (System.nanoTime() - advancedNanos > timeout.toNanos()) {
                return false;
            }
        }
        return true;
    }

    /** Records after the ends do not count, or a partition that grows would hide one that stands still. */
    private static long unread(Consumer<?, ?> consumer, Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream().mapToLong(end -> Math.max(0, end.getValue() - consumer.position(end.getKey()))).sum();
    }
}
