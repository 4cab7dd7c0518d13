package minibroker.share;

import java.util.List;
import java.util.Map;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.reconciliation.Partition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * Where the partitions of a topic ended when a group began with it. Every later record is delivered, however late the first fetch
 * of its partition comes. It is stored under the topic's name, so it outlives a topic that is deleted and created again.
 *
 * @param ends by partition number
 */
record Beginning(Uuid topicId, List<End> ends) {
    /** No record is older than the group. */
    static final Beginning EMPTY = new Beginning(Uuid.ZERO_UUID, List.of());

    /** A record is older than the group if it is before this offset, and from this leader epoch or an earlier one. */
    record End(int leaderEpoch, long offset) {}

    /**
     * @param asked the metadata with which the leaders were asked for their high watermarks
     * @param now   the metadata after their answers, in which a silent leader has usually been replaced
     */
    static Beginning of(String name, MetadataImage asked, Map<TopicPartition, Long> highWatermarks, MetadataImage now) {
        return asked.topic(name).map(topic -> new Beginning(topic.id(), topic.partitions().values().stream().map(each -> {
            var offset = highWatermarks.get(new TopicPartition(name, each.partition()));
            return offset != null ? new End(each.leaderEpoch(), offset)
                    : withoutAnswer(now.topic(topic.id()).flatMap(same -> same.partition(each.partition())).orElse(each));
        }).toList())).orElse(EMPTY);
    }

    /** An offline partition gets no more records in its epoch. If it has a leader, any record of that epoch may be a new one. */
    private static End withoutAnswer(PartitionRecord partition) {
        return new End(partition.leader() < 0 ? partition.leaderEpoch() : partition.leaderEpoch() - 1, Long.MAX_VALUE);
    }

    /** Returns the offset of the first record that is not older than the group: 0 in a partition that was created later. */
    long firstNewOffset(Partition partition, LeaderLog log) {
        if (!partition.topicId().equals(topicId) || partition.number() >= ends.size()) {
            return 0;
        }
        var end = ends.get(partition.number());
        return Math.min(end.offset, log.divergence(LeaderLog.upTo(end.leaderEpoch)));
    }
}
