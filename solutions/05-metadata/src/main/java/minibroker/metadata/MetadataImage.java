package minibroker.metadata;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minibroker.metadata.MetadataRecord.BrokerRegistrationChangeRecord;
import minibroker.metadata.MetadataRecord.ConfigRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.RegisterBrokerRecord;
import minibroker.metadata.MetadataRecord.ResourceKind;
import minibroker.metadata.MetadataRecord.TopicRecord;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.pcollections.TreePMap;

/**
 * The state of the cluster that all brokers share: the registered brokers, the topics and their settings.
 *
 * <p><b>Invariant:</b> an image is the result of applying the committed {@link MetadataRecord}s in order. Two brokers that
 * have applied the same records hold equal images, so nothing else needs to be agreed upon.
 *
 * <p>Immutable, so a request that keeps an image sees a consistent state even if it is answered later. {@link #with} is
 * cheap, because the maps of the new image share everything that did not change (pcollections, as in Kafka). All maps
 * iterate in the order of their keys. Kafka: {@code org.apache.kafka.image.MetadataImage}.
 *
 * @param topics     by name
 * @param topicsById the same topics by id
 * @param replicas   how many partitions each broker has; one without any is left out
 * @param parts      the state of later layers by the name of its class; see {@link #part}
 */
public record MetadataImage(
        TreePMap<Integer, Broker> brokers,
        TreePMap<String, Topic> topics,
        TreePMap<Uuid, Topic> topicsById,
        TreePMap<Integer, Integer> replicas,
        TreePMap<Resource, TreePMap<String, String>> configs,
        TreePMap<String, Object> parts) {

    /** The image before the first record. */
    public static final MetadataImage EMPTY = new MetadataImage(
            TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePMap.empty());

    /** The {@code resourceName} of the settings that apply to all brokers. */
    public static final String ALL_BROKERS = "";

    /**
     * A registered broker.
     *
     * @param epoch  a new one for each registration, so that requests of an earlier process of the same broker can be rejected
     * @param rack   may be null
     * @param fenced true while the broker is not available: it leads no partitions, and clients do not learn its address
     */
    public record Broker(int id, long epoch, TreePMap<String, Endpoint> endpoints, String rack, boolean fenced) {
        /** Returns the address at which clients of {@code listenerName} reach the broker, if it has such a listener. */
        public Optional<Endpoint> endpoint(String listenerName) {
            return Optional.ofNullable(endpoints.get(listenerName));
        }

        /** Returns the same as an unresolved address, to which another broker can connect. */
        public Optional<InetSocketAddress> address(String listenerName) {
            return endpoint(listenerName).map(at -> InetSocketAddress.createUnresolved(at.host(), at.port()));
        }
    }

    /** A topic and its partitions by number. */
    public record Topic(String name, Uuid id, TreePMap<Integer, PartitionRecord> partitions) {
        public Optional<PartitionRecord> partition(int partition) {
            return Optional.ofNullable(partitions.get(partition));
        }

        /** Returns the number of replicas of partition 0, which Kafka calls the topic's replication factor. */
        public int replicationFactor() {
            return partition(0).map(first -> first.replicas().size()).orElse(0);
        }
    }

    /** A topic, a broker or a group that has settings. */
    public record Resource(ResourceKind kind, String name) implements Comparable<Resource> {
        @Override
        public int compareTo(Resource other) {
            var byKind = kind.compareTo(other.kind);
            return byKind != 0 ? byKind : name.compareTo(other.name);
        }
    }

    /** The state of a later layer that several records have built. */
    public interface Part {
        /** Returns records that build an equal part in an image without it. */
        List<MetadataRecord> toRecords();
    }

    // ---- queries ----

    public Optional<Broker> broker(int id) {
        return Optional.ofNullable(brokers.get(id));
    }

    /** Returns true if the broker is registered and not fenced. */
    public boolean isAvailable(int brokerId) {
        var broker = brokers.get(brokerId);
        return broker != null && !broker.fenced();
    }

    /** Returns true if the broker is available, and its replica of this partition is not among the {@link OfflineReplicas}. */
    public boolean isOnline(PartitionRecord partition, int brokerId) {
        return isAvailable(brokerId) && !OfflineReplicas.in(this).contains(partition, brokerId);
    }

    public Optional<Topic> topic(String name) {
        return Optional.ofNullable(topics.get(name));
    }

    public Optional<Topic> topic(Uuid id) {
        return Optional.ofNullable(topicsById.get(id));
    }

    /** Returns the partition's full name, if the topic has that many partitions. */
    public Optional<TopicIdPartition> partition(String topicName, int partition) {
        return topic(topicName).flatMap(topic -> idOf(topic, partition));
    }

    /** Returns the partition's full name, if the topic has that many partitions. */
    public Optional<TopicIdPartition> partition(Uuid topicId, int partition) {
        return topic(topicId).flatMap(topic -> idOf(topic, partition));
    }

    private static Optional<TopicIdPartition> idOf(Topic topic, int partition) {
        return topic.partition(partition).map(known -> new TopicIdPartition(topic.id(), partition, topic.name()));
    }

    /**
     * Returns the state of a partition. It is found by topic id, because a topic that was deleted and created again is a
     * different topic.
     */
    public Optional<PartitionRecord> partition(TopicIdPartition partition) {
        return topic(partition.topicId()).flatMap(topic -> topic.partition(partition.partition()));
    }

    /** Returns the settings of the topic itself, without defaults. */
    public Map<String, String> topicConfig(String topicName) {
        return configOf(ResourceKind.TOPIC, topicName);
    }

    /** Returns the settings that this broker was given while it ran. */
    public Map<String, String> brokerConfig(int brokerId) {
        return configOf(ResourceKind.BROKER, Integer.toString(brokerId));
    }

    /** Returns the settings that all brokers were given. A setting of a single broker takes precedence. */
    public Map<String, String> defaultBrokerConfig() {
        return configOf(ResourceKind.BROKER, ALL_BROKERS);
    }

    /** Returns the settings of any resource; empty if there are none. */
    public Map<String, String> configOf(ResourceKind kind, String resourceName) {
        return configs.getOrDefault(new Resource(kind, resourceName), TreePMap.empty());
    }

    /** Returns the state that the records of a later layer have stored with {@link #withPart}, if there is any yet. */
    public <T> Optional<T> part(Class<T> type) {
        return Optional.ofNullable(type.cast(parts.get(type.getName())));
    }

    // ---- changes ----

    /** Returns the image after one more committed record. */
    public MetadataImage with(MetadataRecord record) {
        return record.applyTo(this);
    }

    /**
     * Stores the state of a later layer in place of the previous value of the same class. It must be immutable. For snapshots, it
     * must also be a {@link MetadataRecord} that restores itself, or a {@link Part}.
     */
    public MetadataImage withPart(Object part) {
        return new MetadataImage(brokers, topics, topicsById, replicas, configs, parts.plus(part.getClass().getName(), part));
    }

    MetadataImage withBrokers(TreePMap<Integer, Broker> changed) {
        return new MetadataImage(changed, topics, topicsById, replicas, configs, parts);
    }

    /** Returns the topic that a record refers to. */
    Topic existing(Uuid topicId) {
        return topic(topicId).orElseThrow(() ->
                new IllegalStateException("broken invariant: a record refers to topic id " + topicId + ", which does not exist"));
    }

    MetadataImage withTopic(Topic topic) {
        return withTopic(topic, replicas);
    }

    private MetadataImage withTopic(Topic topic, TreePMap<Integer, Integer> counts) {
        return new MetadataImage(brokers, topics.plus(topic.name(), topic), topicsById.plus(topic.id(), topic), counts, configs,
                parts);
    }

    MetadataImage withPartition(PartitionRecord now) {
        var topic = existing(now.topicId());
        var before = topic.partition(now.partition()).map(PartitionRecord::replicas).orElse(List.of());
        return withTopic(new Topic(topic.name(), topic.id(), topic.partitions().plus(now.partition(), now)),
                before.equals(now.replicas()) ? replicas : counted(counted(replicas, before, -1), now.replicas(), 1));
    }

    private static TreePMap<Integer, Integer> counted(TreePMap<Integer, Integer> before, List<Integer> brokerIds, int change) {
        var counts = before;
        for (var id : brokerIds) {
            var count = counts.getOrDefault(id, 0) + change;
            counts = count == 0 ? counts.minus(id) : counts.plus(id, count);
        }
        return counts;
    }

    MetadataImage withoutTopic(Topic topic) {
        var brokerIds = topic.partitions().values().stream().flatMap(partition -> partition.replicas().stream()).toList();
        return new MetadataImage(brokers, topics.minus(topic.name()), topicsById.minus(topic.id()),
                counted(replicas, brokerIds, -1),
                configs.minus(new Resource(ResourceKind.TOPIC, topic.name())), parts);
    }

    MetadataImage withConfig(Resource resource, String name, String valueOrNull) {
        var before = configs.getOrDefault(resource, TreePMap.empty());
        var after = valueOrNull == null ? before.minus(name) : before.plus(name, valueOrNull);
        return new MetadataImage(brokers, topics, topicsById, replicas,
                after.isEmpty() ? configs.minus(resource) : configs.plus(resource, after), parts);
    }

    // ---- snapshots ----

    /** Returns the shortest list of records that builds this image from {@link #EMPTY}. Any thread may call this. */
    public List<MetadataRecord> toRecords() {
        var records = new ArrayList<MetadataRecord>();
        for (var each : brokers.values()) {
            records.add(new RegisterBrokerRecord(each.id(), each.epoch(), each.endpoints(), each.rack()));
            if (each.fenced()) {
                records.add(new BrokerRegistrationChangeRecord(each.id(), each.epoch(), true));
            }
        }
        topics.values().forEach(topic -> {
            records.add(new TopicRecord(topic.name(), topic.id()));
            records.addAll(topic.partitions().values());
        });
        configs.forEach((resource, values) -> values.forEach((name, value) ->
                records.add(new ConfigRecord(resource.kind(), resource.name(), name, value))));
        parts.values().forEach(part -> records.addAll(
                part instanceof MetadataRecord record ? List.of(record) : ((Part) part).toRecords()));
        return records;
    }

    /** Returns the image that these records build. */
    public static MetadataImage of(List<MetadataRecord> records) {
        var image = EMPTY;
        for (var record : records) {
            image = image.with(record);
        }
        return image;
    }
}
