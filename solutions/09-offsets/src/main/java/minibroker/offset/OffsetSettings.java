package minibroker.offset;

import java.util.List;
import minibroker.group.CoordinatorTopic;
import minibroker.runtime.Setting;
import minibroker.runtime.Settings;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Type;

/** The settings of committed offsets and their topic, with Kafka's names and defaults. */
public final class OffsetSettings {
    /** The topic that stores groups and their offsets. */
    public static final String TOPIC = "__consumer_offsets";

    public static final Setting<Integer> OFFSETS_TOPIC_NUM_PARTITIONS = Setting.of(
            "offsets.topic.num.partitions", Type.INT, 50, Range.atLeast(1),
            "How many partitions __consumer_offsets gets when it is created. Must not change afterwards.");

    public static final Setting<Integer> OFFSETS_TOPIC_REPLICATION_FACTOR = Setting.of(
            "offsets.topic.replication.factor", Type.INT, 3, Range.between(1, Short.MAX_VALUE),
            "How many replicas __consumer_offsets gets; fewer if the cluster has fewer nodes, except with ZooKeeper.");

    public static final Setting<Integer> OFFSETS_TOPIC_SEGMENT_BYTES = Setting.of(
            "offsets.topic.segment.bytes", Type.INT, 100 << 20, Range.atLeast(1 << 20),
            "The size of segments of __consumer_offsets. Smaller ones are compacted sooner.");

    public static final Setting<Integer> OFFSETS_COMMIT_TIMEOUT_MS = Setting.of(
            "offsets.commit.timeout.ms", Type.INT, 5_000, Range.atLeast(1),
            "How long a commit may wait for all in-sync replicas to store it.");

    public static final Setting<Integer> OFFSET_METADATA_MAX_BYTES = Setting.of(
            "offset.metadata.max.bytes", Type.INT, 4096, null,
            "The longest text that may be committed with an offset.");

    public static final Setting<Integer> OFFSETS_RETENTION_MINUTES = Setting.of(
            "offsets.retention.minutes", Type.INT, 7 * 24 * 60, Range.atLeast(1),
            "How long offsets are kept after the last commit, or after a group has lost its last member if that was later.");

    public static final Setting<Long> OFFSETS_RETENTION_CHECK_INTERVAL_MS = Setting.of(
            "offsets.retention.check.interval.ms", Type.LONG, 600_000L, Range.atLeast(1),
            "How often the coordinator looks for offsets that have expired.");

    public static final List<Setting<?>> ALL = List.of(OFFSETS_TOPIC_NUM_PARTITIONS, OFFSETS_TOPIC_REPLICATION_FACTOR,
            OFFSETS_TOPIC_SEGMENT_BYTES, OFFSETS_COMMIT_TIMEOUT_MS, OFFSET_METADATA_MAX_BYTES, OFFSETS_RETENTION_MINUTES,
            OFFSETS_RETENTION_CHECK_INTERVAL_MS);

    private OffsetSettings() {}

    /**
     * How the topic is created when the first client looks for a group's coordinator.
     *
     * @param nodes the size of the cluster; a partition cannot have more replicas
     */
    public static CoordinatorTopic topic(Settings broker, int nodes) {
        var replicationFactor = Math.min(broker.get(OFFSETS_TOPIC_REPLICATION_FACTOR), nodes);
        return new CoordinatorTopic(TOPIC, broker.get(OFFSETS_TOPIC_NUM_PARTITIONS), replicationFactor,
                broker.get(OFFSETS_TOPIC_SEGMENT_BYTES));
    }
}
