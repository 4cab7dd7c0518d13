package minibroker.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import minibroker.group.CoordinatorTopic;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Transport;
import minibroker.wire.PeerClient;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/**
 * Finds the leaders of partitions, and sends them requests about transactions, or about share groups (lab 39).
 *
 * <p>A connection handles one request at a time, and these wait for replication. So the producers are spread over several
 * connections, where Kafka collects their requests into one. Each kind of request needs its own object of this class, because a
 * request that waits for markers must not delay them. Loop thread only.
 */
public final class Leaders {
    static final int NO_LEADER = -1;

    private static final int CONNECTIONS = 8;
    private static final int MAX_RESPONSE_BYTES = 8 << 20;
    private static final long TIMEOUT_MS = TransactionSettings.WRITE_TIMEOUT_MS + 1_000;

    private final ClusterMetadata metadata;
    private final String listenerName;
    private final List<PeerClient> clients = new ArrayList<>();

    /**
     * @param listenerName the listener that brokers use among themselves
     * @param purpose      the beginning of the client id
     */
    public Leaders(EventLoop loop, Transport transport, ClusterMetadata metadata, String listenerName, String purpose) {
        this.metadata = metadata;
        this.listenerName = listenerName;
        while (clients.size() < CONNECTIONS) {
            clients.add(new PeerClient(loop, transport, purpose + "-" + metadata.nodeId(), MAX_RESPONSE_BYTES));
        }
        metadata.addRegistrationListener(broker -> broker.address(listenerName)
                .ifPresent(address -> clients.forEach(client -> client.disconnectIfSilent(address))));
    }

    /** Returns the id of the leader, which may be {@link #NO_LEADER}; empty if the partition does not exist. */
    public Optional<Integer> of(TopicPartition partition) {
        return metadata.image().topic(partition.topic()).flatMap(topic -> topic.partition(partition.partition()))
                .map(PartitionRecord::leader);
    }

    int coordinatorOf(String transactionalId) {
        return coordinatorOf(TransactionSettings.TOPIC, transactionalId);
    }

    /** Returns the leader of the partition of a coordinator's topic that stores {@code key}; it may be {@link #NO_LEADER}. */
    public int coordinatorOf(String topicName, String key) {
        return partitionOf(topicName, key).map(PartitionRecord::leader).orElse(NO_LEADER);
    }

    /** Returns the epoch of the newest coordinator of this id that this broker knows, or -1. */
    int coordinatorEpoch(String transactionalId) {
        return partitionOf(TransactionSettings.TOPIC, transactionalId).map(PartitionRecord::leaderEpoch).orElse(-1);
    }

    private Optional<PartitionRecord> partitionOf(String topicName, String key) {
        return metadata.image().topic(topicName)
                .flatMap(topic -> topic.partition(CoordinatorTopic.partitionFor(key, topic.partitions().size())));
    }

    public boolean isThisBroker(int brokerId) {
        return brokerId == metadata.nodeId();
    }

    /**
     * Calls {@code then} once: with the response, or without one if the broker cannot be reached.
     *
     * @param key chooses the connection; for example, the id of a producer
     */
    public <R extends AbstractResponse> void send(int brokerId, long key, AbstractRequest request, Consumer<Optional<R>> then) {
        var address = metadata.image().broker(brokerId).flatMap(broker -> broker.address(listenerName));
        if (address.isEmpty()) {
            then.accept(Optional.empty());
            return;
        }
        clients.get(Math.floorMod(key, CONNECTIONS)).<R>send(address.get(), request, TIMEOUT_MS,
                (response, failure) -> then.accept(Optional.ofNullable(response)));
    }
}
