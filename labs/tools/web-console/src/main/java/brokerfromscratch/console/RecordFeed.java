package brokerfromscratch.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** Reads the last records of a topic for one page, and then those that arrive. It is in no group, and commits nothing. */
final class RecordFeed implements AutoCloseable {
    private static final int SHOWN = 100;                            // as in the page
    private static final int MOST_AT_A_TIME = 1_000;

    /** @param old true if the record was there before the page began to read */
    record Line(int partition, long offset, long timeMs, boolean old, Preview key, Preview value) {}

    private final String topic;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, Long> firstEnds = new HashMap<>();

    RecordFeed(String topic, Clients clients) {
        this.topic = topic;
        this.consumer = clients.consumer(Map.of());
    }

    /** Returns what arrives in a few milliseconds. */
    List<Line> read(List<Cluster.Partition> partitions) {
        follow(partitions.stream().filter(partition -> partition.highWatermark() != null)
            .collect(Collectors.toMap(each -> new TopicPartition(topic, each.index()), Cluster.Partition::highWatermark)));
        var lines = new ArrayList<Line>();
        var untilMs = Events.nowMs() + 50;
        while (!firstEnds.isEmpty() && lines.size() < MOST_AT_A_TIME && Events.nowMs() < untilMs) {
            for (var record : consumer.poll(Duration.ofMillis(50))) {
                var old = record.offset() < firstEnds.get(new TopicPartition(topic, record.partition()));
                lines.add(new Line(record.partition(), record.offset(), record.timestamp(), old, Preview.of(record.key()),
                    Preview.of(record.value())));
            }
        }
        return lines;
    }

    /** Begins shortly before the end of each new partition, and jumps there again if producers are much faster than we are. */
    private void follow(Map<TopicPartition, Long> ends) {
        if (!ends.keySet().equals(firstEnds.keySet())) {
            consumer.assign(ends.keySet());
            firstEnds.keySet().retainAll(ends.keySet());
        }
        ends.forEach((partition, end) -> {
            if (firstEnds.putIfAbsent(partition, end) == null || consumer.currentLag(partition).orElse(0) > MOST_AT_A_TIME) {
                consumer.seek(partition, Math.max(0, end - Math.min(SHOWN, 2 + MOST_AT_A_TIME / ends.size())));
            }
        });
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}
