package wordcount;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Rebuilds a table from its changelog: the last record of each key is the row. Kafka Streams does the same when an instance takes
 * over the work of another one (its class {@code StoreChangelogReader}).
 */
public final class ChangelogTable {
    private static final Duration POLL = Duration.ofMillis(100);

    private ChangelogTable() {}

    /**
     * Reads one partition of a changelog from its beginning up to the records that are there now, and returns the table.
     *
     * @param consumer not subscribed and not assigned yet
     */
    public static <V> Map<String, V> read(Consumer<String, V> consumer, TopicPartition partition) {
        consumer.assign(List.of(partition));
        consumer.seekToBeginning(List.of(partition));
        var end = consumer.endOffsets(List.of(partition)).get(partition);
        Map<String, V> table = new HashMap<>();
        if (end == 0) {
            return table;
        }
        long last = -1;
        while (last < end - 1 && consumer.position(partition) != end) {
            for (ConsumerRecord<String, V> change : consumer.poll(POLL)) {
                apply(table, change);
                last = change.offset();
            }
        }
        return table;
    }

    /** Changes the table as one record of the changelog says. A null value, called a tombstone, removes the row. */
    static <V> void apply(Map<String, V> table, ConsumerRecord<String, V> change) {
        table.remove(change.key());
        if (change.value() != null) {
            table.put(change.key(), change.value());
        }
    }
}
