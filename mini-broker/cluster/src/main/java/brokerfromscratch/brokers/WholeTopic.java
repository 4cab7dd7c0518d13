package brokerfromscratch.brokers;

import java.time.Duration;
import java.util.List;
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
     * @return false if the end was not reached within {@code timeout}
     */
    public static <K, V> boolean read(Consumer<K, V> consumer, List<TopicPartition> partitions, Duration timeout,
            java.util.function.Consumer<ConsumerRecord<K, V>> reader) {
        var began = System.nanoTime();
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
        var ends = consumer.endOffsets(partitions);
        while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
            if (System.nanoTime() - began > timeout.toNanos()) {
                return false;
            }
            consumer.poll(POLL).forEach(reader);
        }
        return true;
    }
}
