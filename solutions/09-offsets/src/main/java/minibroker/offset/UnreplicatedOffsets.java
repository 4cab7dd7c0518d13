package minibroker.offset;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import minibroker.log.LogOffsets;
import org.apache.kafka.common.TopicPartition;

/**
 * Remembers what an offset was before a change that is in the log, but not below its high watermark yet. Such a change can
 * vanish with this broker, so OffsetFetch must not return it. Kafka keeps snapshots of the whole state for this.
 *
 * <p>Records that a new coordinator loads do not count: its high watermark can be behind what its predecessor has acknowledged.
 */
final class UnreplicatedOffsets {
    /** @param before null if the group had no offset */
    private record Change(long requiredOffset, String groupId, TopicPartition partition, OffsetAndMetadata before) {}

    private final CoordinatorLog log;
    private final Map<Integer, ArrayDeque<Change>> byPartitionOfLog = new LinkedHashMap<>();      // oldest first

    UnreplicatedOffsets(CoordinatorLog log) {
        this.log = log;
    }

    /** Notes a change whose record has just been appended. */
    void add(String groupId, TopicPartition partition, OffsetAndMetadata before) {
        log.offsets(groupId).ifPresent(now ->
            waiting(groupId, now).add(new Change(now.logEndOffset(), groupId, partition, before)));
    }

    /** Returns the partitions with such a change, each with its last replicated offset, or with null if it has none. */
    Map<TopicPartition, OffsetAndMetadata> before(String groupId) {
        var before = new LinkedHashMap<TopicPartition, OffsetAndMetadata>();
        log.offsets(groupId).ifPresent(now -> waiting(groupId, now).descendingIterator().forEachRemaining(change -> {
            if (change.groupId().equals(groupId)) {
                before.put(change.partition(), change.before());
            }
        }));
        return before;
    }

    /** Forgets what the group's offsets were in deleted topics, so that they never appear in a new one with the same name. */
    void forget(String groupId, Set<String> topics) {
        log.offsets(groupId).ifPresent(now -> waiting(groupId, now)
                .removeIf(change -> change.groupId().equals(groupId) && topics.contains(change.partition().topic())));
    }

    void drop(Predicate<String> groupIds) {
        byPartitionOfLog.values().forEach(changes -> changes.removeIf(change -> groupIds.test(change.groupId())));
    }

    private ArrayDeque<Change> waiting(String groupId, LogOffsets now) {
        var changes = byPartitionOfLog.computeIfAbsent(log.partitionOf(groupId), partition -> new ArrayDeque<>());
        while (!changes.isEmpty() && changes.peek().requiredOffset() <= now.highWatermark()) {
            changes.remove();
        }
        return changes;
    }
}
