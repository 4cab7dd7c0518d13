package brokerfromscratch.console;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** Reads the last records of a topic for one page, and then those that arrive. It is in no group, and commits nothing. */
final class RecordFeed implements AutoCloseable {
    /** The page shows 100 records. All may be in one partition, and each may be followed by a transaction's marker. */
    private static final int LAST_OFFSETS = 200;
    private static final int MOST_AT_A_TIME = 1_000;

    /** @param old true if the record was there before the page began to read */
    record Line(int partition, long offset, long timeMs, boolean old, Preview key, Preview value, CommitMarks.Mark mark) {

        Line with(CommitMarks.Mark other) {
            return new Line(partition, offset, timeMs, old, key, value, other);
        }
    }

    private final String topic;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final CommitMarks marks;
    private final Map<TopicPartition, Long> firstEnds = new HashMap<>();

    RecordFeed(String topic, Clients clients) {
        this.topic = topic;
        this.consumer = clients.consumer(Map.of());
        this.marks = new CommitMarks(clients);
    }

    /** Returns what arrives in a few milliseconds. A line that was open comes again when its transaction has ended. */
    List<Line> read(List<Cluster.Partition> partitions) {
        follow(partitions.stream().filter(partition -> partition.highWatermark() != null)
            .collect(Collectors.toMap(each -> new TopicPartition(topic, each.index()), Cluster.Partition::highWatermark)));
        var untilMs = Events.nowMs() + 50;
        for (var count = 0; !firstEnds.isEmpty() && count < MOST_AT_A_TIME && Events.nowMs() < untilMs; ) {
            for (var record : consumer.poll(Duration.ofMillis(50))) {
                var partition = new TopicPartition(topic, record.partition());
                marks.add(partition, new Line(record.partition(), record.offset(), record.timestamp(),
                    record.offset() < firstEnds.get(partition), Preview.of(record.key()), Preview.of(record.value()), null));
                count++;
            }
        }
        return marks.marked();
    }

    /** Begins shortly before the end of each new partition, and jumps there again if producers are much faster than we are. */
    private void follow(Map<TopicPartition, Long> ends) {
        if (!ends.keySet().equals(firstEnds.keySet())) {
            consumer.assign(ends.keySet());
            marks.assign(ends.keySet());
            firstEnds.keySet().retainAll(ends.keySet());
        }
        ends.forEach((partition, end) -> {
            if (firstEnds.putIfAbsent(partition, end) == null || consumer.currentLag(partition).orElse(0) > MOST_AT_A_TIME) {
                consumer.seek(partition, Math.max(0, end - LAST_OFFSETS));
                marks.seek(partition, Math.max(0, end - LAST_OFFSETS));
            }
        });
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
        marks.close();
    }
}
