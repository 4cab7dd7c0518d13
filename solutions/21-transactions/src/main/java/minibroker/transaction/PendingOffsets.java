package minibroker.transaction;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import minibroker.group.GroupCoordinator;
import minibroker.offset.CoordinatorLog;
import minibroker.offset.CoordinatorRecord.OffsetCommit;
import minibroker.offset.OffsetCoordinator;
import minibroker.record.BatchHeader;
import minibroker.record.Record;
import minibroker.record.TransactionMarker;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Holds back the offsets that open transactions have written to {@code __consumer_offsets}, until their markers arrive. All other
 * records go directly to the {@link OffsetCoordinator}.
 *
 * <p><b>Invariant:</b> of two committed offsets of a partition, the later record counts, wherever the markers are. Compaction
 * keeps that one, too. Loop thread only. Kafka: {@code OffsetMetadataManager.replayEndTransactionMarker}.
 */
public final class PendingOffsets implements CoordinatorLog.State {
    private record Key(String groupId, TopicPartition partition) {}

    private final CoordinatorLog log;
    private final OffsetCoordinator offsets;
    private final GroupCoordinator groups;
    private final Map<String, Map<TopicPartition, PendingCommits>> byGroup = new TreeMap<>();
    private final Map<Long, Set<Key>> byProducer = new TreeMap<>();     // so a marker visits only the offsets of its producer

    /** Takes the place of {@code offsets} as the state of its log. */
    public PendingOffsets(CoordinatorLog log, OffsetCoordinator offsets, GroupCoordinator groups) {
        this.log = log;
        this.offsets = offsets;
        this.groups = groups;
        log.begin(this);
        offsets.findUnstableWith(groupId -> byGroup.getOrDefault(groupId, Map.of()).keySet());
    }

    /** Returns the number of the partition that stores the group. */
    int partitionOf(String groupId) {
        return log.partitionOf(groupId);
    }

    /** Writes offsets of a group as a part of the producer's transaction. */
    void write(TransactionalProducer producer, String groupId, List<OffsetCommit> records, Consumer<Errors> then) {
        var error = offsets.prepareCommit(groupId, records.stream().map(OffsetCommit::partition).toList());
        if (error == Errors.NONE) {
            log.append(groupId, offsets.batchOf(records).producer(producer.id(), producer.epoch(), 0).transactional(), then);
        } else {
            then.accept(error);
        }
    }

    @Override
    public void replay(BatchHeader batch, Record record, Predicate<String> keys) {
        if (!batch.isTransactional()) {
            replay(record);
        } else if (batch.isControl()) {
            var isCommit = TransactionMarker.of(record).isCommit();
            take(batch.producerId(), keys).forEach(key -> end(key, batch.producerId(), isCommit));
        } else if (offsets.parse(record).orElse(null) instanceof OffsetCommit commit) {
            offsets.noteTopic(commit, record);
            byGroup.computeIfAbsent(commit.groupId(), id -> new LinkedHashMap<>())
                    .computeIfAbsent(commit.partition(), partition -> new PendingCommits()).add(batch.producerId(), commit);
            byProducer.computeIfAbsent(batch.producerId(), id -> new LinkedHashSet<>())
                    .add(new Key(commit.groupId(), commit.partition()));
        }
    }

    /** Removes from the index what the producer has written for these groups, and returns it. */
    private List<Key> take(long producerId, Predicate<String> groupIds) {
        var written = byProducer.getOrDefault(producerId, Set.of());
        var taken = written.stream().filter(key -> groupIds.test(key.groupId())).toList();
        taken.forEach(written::remove);
        if (written.isEmpty()) {
            byProducer.remove(producerId);
        }
        return taken;
    }

    private void end(Key key, long producerId, boolean isCommit) {
        byGroup.computeIfPresent(key.groupId(), (groupId, partitions) -> {
            partitions.computeIfPresent(key.partition(), (partition, pending) -> {
                pending.end(producerId, isCommit).ifPresent(offsets::replay);
                return pending.isEmpty() ? null : pending;
            });
            return partitions.isEmpty() ? null : partitions;
        });
    }

    @Override
    public void replay(Record record) {
        offsets.replay(record);
        if (!byGroup.isEmpty() && offsets.parse(record).orElse(null) instanceof OffsetCommit commit
                && byGroup.containsKey(commit.groupId())) {
            byGroup.get(commit.groupId()).remove(commit.partition());
        }
    }

    @Override
    public void loaded(Predicate<String> keys) {
        offsets.loaded(keys);
        byGroup.values().removeIf(Map::isEmpty);
        byGroup.keySet().stream().filter(keys).forEach(groups::findOrCreate);
    }

    @Override
    public void dropped(Predicate<String> keys) {
        byGroup.keySet().removeIf(keys);
        List.copyOf(byProducer.keySet()).forEach(producerId -> take(producerId, keys));
        offsets.dropped(keys);
    }
}
