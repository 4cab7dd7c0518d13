package minibroker.offset;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import minibroker.offset.CoordinatorRecord.OffsetCommit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** Keeps the last record of each key, as compaction does, and makes the offsets from them when somebody asks. */
public final class CommittedOffsets {
    private record Key(String groupId, TopicPartition partition) {}

    private final OffsetLog log;
    private final Map<Key, OffsetCommit> lastRecords = new HashMap<>();

    public CommittedOffsets(OffsetLog log) {
        this.log = log;
    }

    public void commit(String groupId, Map<TopicPartition, OffsetAndMetadata> offsets, Consumer<Errors> then) {
        var records = offsets.entrySet().stream()
                .map(entry -> new OffsetCommit(groupId, entry.getKey(), entry.getValue())).toList();
        log.append(groupId, records, error -> then.accept(error));
    }

    public void delete(String groupId, Collection<TopicPartition> partitions, Consumer<Errors> then) {
        log.append(groupId, partitions.stream().map(partition -> new OffsetCommit(groupId, partition, null)).toList(), then);
    }

    public void replay(OffsetCommit record) {
        lastRecords.put(new Key(record.groupId(), record.partition()), record);
    }

    public Map<TopicPartition, OffsetAndMetadata> offsets(String groupId) {
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (var record : lastRecords.values()) {
            if (record.groupId().equals(groupId) && record.value() != null) {
                offsets.put(record.partition(), record.value());
            }
        }
        return offsets;
    }

    public void drop(Predicate<String> groupIds) {
        lastRecords.keySet().removeIf(key -> groupIds.test(key.groupId()));
    }
}
