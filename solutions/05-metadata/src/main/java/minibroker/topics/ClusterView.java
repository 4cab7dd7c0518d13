package minibroker.topics;

import java.util.List;
import java.util.Set;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.wire.ApiContext;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataResponse;

/**
 * The brokers and topics as one client sees them. The client uses one listener, so a broker without that listener is not
 * available to it. Kafka: {@code KRaftMetadataCache}.
 */
final class ClusterView {
    private final MetadataImage image;
    private final int nodeId;
    private final Set<TopicIdPartition> offlineHere;
    private final String listenerName;
    private final short version;

    ClusterView(MetadataImage image, ApiContext context) {
        this(image, context, -1, Set.of(), context.apiVersion());
    }

    /**
     * @param offlineHere partitions that are offline on this broker, {@code nodeId}, because of a disk error
     * @param version the version of Metadata in which topics are described
     */
    ClusterView(MetadataImage image, ApiContext context, int nodeId, Set<TopicIdPartition> offlineHere, short version) {
        this.image = image;
        this.nodeId = nodeId;
        this.offlineHere = offlineHere;
        this.listenerName = context.listenerName();
        this.version = version;
    }

    /** Returns the brokers that the client can reach. */
    List<Node> nodes() {
        return image.brokers().values().stream()
                .filter(broker -> isReachable(broker.id()))
                .map(broker -> {
                    var endpoint = broker.endpoint(listenerName).orElseThrow();
                    return new Node(broker.id(), endpoint.host(), endpoint.port(), broker.rack());
                })
                .toList();
    }

    /** Returns a topic, which must exist. */
    MetadataResponseTopic topic(String name) {
        var topic = image.topic(name).orElseThrow();
        return new MetadataResponseTopic()
                .setName(name)
                .setTopicId(topic.id())
                .setIsInternal(Topic.isInternal(name))
                .setPartitions(topic.partitions().values().stream()
                        .map(partition -> partition(new TopicIdPartition(topic.id(), partition.partition(), name), partition))
                        .toList());
    }

    /**
     * A replica with a disk error is offline, but it remains the leader, because its records can still be read and there is no
     * other replica. Kafka elects another leader, or none.
     */
    private MetadataResponsePartition partition(TopicIdPartition name, PartitionRecord partition) {
        var hasLeader = isReachable(partition.leader());
        return new MetadataResponsePartition()
                .setErrorCode(errorOf(partition, hasLeader).code())
                .setPartitionIndex(partition.partition())
                .setLeaderId(hasLeader ? partition.leader() : MetadataResponse.NO_LEADER_ID)
                .setLeaderEpoch(partition.leaderEpoch())
                .setReplicaNodes(shown(partition.replicas()))
                .setIsrNodes(shown(partition.isr()))
                .setOfflineReplicas(partition.replicas().stream()
                        .filter(replica -> !isReachable(replica) || !image.isOnline(partition, replica)
                                || replica == nodeId && offlineHere.contains(name))
                        .toList());
    }

    private Errors errorOf(PartitionRecord partition, boolean hasLeader) {
        if (!hasLeader) {
            var leaderExists = image.broker(partition.leader()).isPresent();
            return leaderExists && version >= 6 ? Errors.LISTENER_NOT_FOUND : Errors.LEADER_NOT_AVAILABLE;
        }
        var allShown = shown(partition.replicas()).size() == partition.replicas().size()
                && shown(partition.isr()).size() == partition.isr().size();
        return allShown ? Errors.NONE : Errors.REPLICA_NOT_AVAILABLE;
    }

    /** Version 0 has no list of offline replicas, so it leaves out the replicas that the client cannot reach. */
    private List<Integer> shown(List<Integer> replicas) {
        return version == 0 ? replicas.stream().filter(this::isReachable).toList() : replicas;
    }

    private boolean isReachable(int brokerId) {
        return image.isAvailable(brokerId) && image.broker(brokerId).flatMap(broker -> broker.endpoint(listenerName)).isPresent();
    }
}
