package brokerfromscratch.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds out which records of a {@link RecordFeed} are committed. A consumer isn't told that, so a second one reads the same
 * offsets with {@code read_committed}: it skips aborted records, and stops before an open transaction.
 */
final class CommitMarks implements AutoCloseable {

    /** {@code OPEN}: a transaction that began with this record, or before it, hasn't ended. */
    enum Mark { COMMITTED, OPEN, ABORTED }

    private static final long OPEN_AFTER_MS = 1_000;                 // until then, the second consumer may just be slower
    private static final int MOST_WAITING = 2_000;                   // of one partition

    /** @param sinceMs the largest value once the page knows that it's open */
    private record Waiting(RecordFeed.Line line, long sinceMs) {}

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, NavigableMap<Long, Waiting>> waiting = new HashMap<>();
    private final Map<TopicPartition, NavigableSet<Long>> committed = new HashMap<>();

    CommitMarks(Clients clients) {
        consumer = clients.consumer(Map.of("isolation.level", "read_committed"));
    }

    void assign(Collection<TopicPartition> partitions) {
        consumer.assign(partitions);
        waiting.keySet().retainAll(partitions);
    }

    void seek(TopicPartition partition, long offset) {
        consumer.seek(partition, offset);
        waiting.put(partition, new TreeMap<>());
        committed.put(partition, new TreeSet<>());
    }

    void add(TopicPartition partition, RecordFeed.Line line) {
        var lines = waiting.get(partition);
        lines.put(line.offset(), new Waiting(line, Events.nowMs()));
        if (lines.size() > MOST_WAITING) {
            lines.pollFirstEntry();
        }
    }

    /** Returns the lines that have got a mark, or another one. */
    List<RecordFeed.Line> marked() {
        var untilMs = Events.nowMs() + 100;
        while (isBehind() && Events.nowMs() < untilMs) {
            consumer.poll(Duration.ofMillis(10))
                .forEach(record -> committed.get(new TopicPartition(record.topic(), record.partition())).add(record.offset()));
        }
        var marked = new ArrayList<RecordFeed.Line>();
        waiting.forEach((partition, lines) -> mark(partition, lines, marked));
        return marked;
    }

    private boolean isBehind() {
        return waiting.entrySet().stream().anyMatch(each -> each.getValue().ceilingKey(consumer.position(each.getKey())) != null);
    }

    private void mark(TopicPartition partition, NavigableMap<Long, Waiting> lines, List<RecordFeed.Line> marked) {
        var position = consumer.position(partition);
        while (!lines.isEmpty() && lines.firstKey() < position) {
            var line = lines.pollFirstEntry().getValue().line();
            marked.add(line.with(committed.get(partition).contains(line.offset()) ? Mark.COMMITTED : Mark.ABORTED));
            committed.get(partition).headSet(line.offset(), true).clear();
        }
        var isAtStableOffset = consumer.currentLag(partition).orElse(1) <= 0;
        lines.replaceAll((offset, each) -> {
            if (!isAtStableOffset || Events.nowMs() - OPEN_AFTER_MS < each.sinceMs()) {
                return each;
            }
            marked.add(each.line().with(Mark.OPEN));
            return new Waiting(each.line(), Long.MAX_VALUE);
        });
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}
