package minibroker.transaction;

import java.util.List;
import java.util.TreeMap;
import minibroker.group.CoordinatorTopic;
import minibroker.runtime.Setting;
import minibroker.runtime.Settings;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Type;

/** The settings of transactions and their topic, with Kafka's names and defaults. */
public final class TransactionSettings {
    /** The topic that stores the state of each transactional id. */
    public static final String TOPIC = "__transaction_state";

    /** How long a record of the coordinator, or a marker, may take until all in-sync replicas have it. */
    public static final long WRITE_TIMEOUT_MS = 5_000;

    public static final Setting<Integer> NUM_PARTITIONS = Setting.of(
            "transaction.state.log.num.partitions", Type.INT, 50, Range.atLeast(1),
            "How many partitions __transaction_state gets when it is created. Must not change afterwards.");

    public static final Setting<Integer> REPLICATION_FACTOR = Setting.of(
            "transaction.state.log.replication.factor", Type.INT, 3, Range.between(1, Short.MAX_VALUE),
            "How many replicas __transaction_state gets; fewer if the cluster has fewer nodes, except with ZooKeeper.");

    public static final Setting<Integer> MIN_ISR = Setting.of(
            "transaction.state.log.min.isr", Type.INT, 2, Range.atLeast(1),
            "The min.insync.replicas of __transaction_state; at most the number of its replicas.");

    public static final Setting<Integer> SEGMENT_BYTES = Setting.of(
            "transaction.state.log.segment.bytes", Type.INT, 100 << 20, Range.atLeast(1 << 20),
            "The size of segments of __transaction_state. Smaller ones are compacted sooner.");

    public static final Setting<Integer> MAX_TIMEOUT_MS = Setting.of(
            "transaction.max.timeout.ms", Type.INT, 900_000, Range.atLeast(1),
            "The largest transaction.timeout.ms that a producer may have.");

    public static final Setting<Integer> CLEANUP_INTERVAL_MS = Setting.of(
            "transaction.abort.timed.out.transaction.cleanup.interval.ms", Type.INT, 10_000, Range.atLeast(1),
            "How often the coordinator looks for transactions that have timed out, and for expired transactional ids.");

    public static final Setting<Integer> ID_EXPIRATION_MS = Setting.of(
            "transactional.id.expiration.ms", Type.INT, 604_800_000, Range.atLeast(1),
            "How long a transactional id is remembered after its last transaction.");

    public static final List<Setting<?>> ALL = List.of(NUM_PARTITIONS, REPLICATION_FACTOR, MIN_ISR, SEGMENT_BYTES, MAX_TIMEOUT_MS,
            CLEANUP_INTERVAL_MS, ID_EXPIRATION_MS);

    private TransactionSettings() {}

    /**
     * Returns how the topic is created when the first producer looks for its coordinator.
     *
     * @param nodes the size of the cluster; a partition cannot have more replicas
     */
    public static CoordinatorTopic topic(Settings broker, int nodes) {
        var replicas = Math.min(broker.get(REPLICATION_FACTOR), nodes);
        var settings = new TreeMap<String, String>();
        settings.put("min.insync.replicas", "" + Math.min(broker.get(MIN_ISR), replicas));
        settings.put("unclean.leader.election.enable", "false");
        return new CoordinatorTopic(TOPIC, broker.get(NUM_PARTITIONS), replicas, broker.get(SEGMENT_BYTES), settings);
    }
}
