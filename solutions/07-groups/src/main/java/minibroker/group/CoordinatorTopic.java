package minibroker.group;

import java.util.Map;

/**
 * The internal topic in which a kind of coordinator stores its state. Whoever leads a partition of it coordinates what is
 * stored there, so a coordinator moves by the same election as any other leader. The topic is compacted: only the last record of
 * each key matters.
 *
 * @param replicationFactor the topic is created when this many brokers are registered
 * @param settings          more settings of the topic
 */
public record CoordinatorTopic(String name, int partitions, int replicationFactor, int segmentBytes,
        Map<String, String> settings) {
    public CoordinatorTopic(String name, int partitions, int replicationFactor, int segmentBytes) {
        this(name, partitions, replicationFactor, segmentBytes, Map.of());
    }

    /** Returns the partition that stores what belongs to {@code key}, a group's id for example. Clients need not know it. */
    public static int partitionFor(String key, int partitions) {
        var hash = key.hashCode();
        return hash == Integer.MIN_VALUE ? 0 : Math.abs(hash) % partitions;       // that one has no positive counterpart
    }
}
