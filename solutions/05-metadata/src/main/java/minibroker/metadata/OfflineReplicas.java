package minibroker.metadata;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import org.apache.kafka.common.Uuid;
import org.pcollections.TreePMap;

/**
 * The replicas that their brokers cannot use, although these brokers may run: their data directory has failed or is missing. They
 * are treated like the replicas of a fenced broker, see {@link MetadataImage#isOnline}.
 *
 * <p>Kafka's metadata has the directory of every replica, and the directories that work (KIP-858). Ours has nothing about
 * directories until one fails.
 *
 * @param byBroker has only brokers with offline replicas
 */
public record OfflineReplicas(TreePMap<Integer, Set<Replica>> byBroker) implements MetadataImage.Part {
    private static final OfflineReplicas NONE = new OfflineReplicas(TreePMap.empty());

    /** One broker's replica of a partition. */
    public record Replica(Uuid topicId, int partition) {}

    /** These replicas of a broker are offline, and no others. */
    public record OfflineReplicasRecord(int brokerId, List<Replica> replicas) implements MetadataRecord {
        @Override
        public MetadataImage applyTo(MetadataImage image) {
            var before = in(image).byBroker();
            var own = Collections.unmodifiableSet(new LinkedHashSet<>(replicas));
            return image.withPart(new OfflineReplicas(own.isEmpty() ? before.minus(brokerId) : before.plus(brokerId, own)));
        }
    }

    /** Returns the offline replicas of all brokers. */
    public static OfflineReplicas in(MetadataImage image) {
        return image.part(OfflineReplicas.class).orElse(NONE);
    }

    /** Returns the offline replicas of one broker. */
    public Set<Replica> of(int brokerId) {
        return byBroker.getOrDefault(brokerId, Set.of());
    }

    /** Returns true if this broker has reported its replica of the partition. */
    public boolean contains(PartitionRecord partition, int brokerId) {
        return !byBroker.isEmpty() && of(brokerId).contains(new Replica(partition.topicId(), partition.partition()));
    }

    @Override
    public List<MetadataRecord> toRecords() {
        return byBroker.keySet().stream().<MetadataRecord>map(id -> new OfflineReplicasRecord(id, List.copyOf(of(id)))).toList();
    }
}
