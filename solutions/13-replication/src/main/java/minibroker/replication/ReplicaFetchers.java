package minibroker.replication;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import minibroker.log.Logs;
import minibroker.log.PartitionLog;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.PartitionListener;
import minibroker.produce.Partitions;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Pacer;
import minibroker.runtime.Settings;
import minibroker.wire.PeerClient;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.FetchRequestData;

/**
 * The followers on this broker: one {@link ReplicaFetcher} for each broker that leads partitions of which this one has a replica.
 * Loop thread only. Kafka: {@code ReplicaFetcherManager}.
 */
public final class ReplicaFetchers implements PartitionListener {
    private static final int MAX_RESPONSE_BYTES = 100 << 20;               // one batch may exceed all other limits
    private static final long LONGEST_SESSION_MS = 5_000;

    private final Environment env;
    private final EventLoop loop;
    private final ClusterMetadata metadata;
    private final Partitions partitions;
    private final Truncation truncation;
    private final Settings settings;
    private final String listenerName;
    private final PeerClient peers;
    private final Map<Integer, ReplicaFetcher> fetchers = new TreeMap<>();
    private final Map<TopicIdPartition, ReplicaFetcher> fetcherOf = new LinkedHashMap<>();
    private FetchThrottle throttle = FetchThrottle.NONE;
    private CompactedReplicas compacted;

    /**
     * Add this object as a listener after {@code partitions}.
     *
     * @param listenerName the listener that brokers use among themselves
     */
    public ReplicaFetchers(Environment env, EventLoop loop, ClusterMetadata metadata, Partitions partitions,
            Truncation truncation, Settings settings, String listenerName) {
        this.env = env;
        this.loop = loop;
        this.metadata = metadata;
        this.partitions = partitions;
        this.truncation = truncation;
        this.settings = settings;
        this.listenerName = listenerName;
        this.peers = new PeerClient(loop, env.transport(), "replica-" + metadata.nodeId(), MAX_RESPONSE_BYTES);
        this.compacted = new CompactedReplicas(metadata, partition -> 0);
        metadata.addRegistrationListener(broker -> broker.address(listenerName).ifPresent(peers::disconnectIfSilent));
    }

    /** Lets {@code replicas} exchange with the leaders how far logs are compacted. */
    public void reportCompactionWith(CompactedReplicas replicas) {
        compacted = replicas;
    }

    /** Lets {@code limit} decide how fast partitions are copied from now on. */
    public void throttleWith(FetchThrottle limit) {
        throttle = limit;
    }

    @Override
    public void following(TopicIdPartition partition, int leader, int leaderEpoch) {
        gone(partition);
        if (leader >= 0) {
            var fetcher = fetchers.computeIfAbsent(leader, id -> new ReplicaFetcher(id, this));
            fetcherOf.put(partition, fetcher);
            fetcher.follow(partition, leaderEpoch);
        }
    }

    @Override
    public void leading(TopicIdPartition partition, int leaderEpoch) {
        gone(partition);
    }

    @Override
    public void gone(TopicIdPartition partition) {
        var fetcher = fetcherOf.remove(partition);
        if (fetcher != null) {
            fetcher.stopFollowing(partition);
        }
    }

    /** Returns how many committed records this broker lacks of a partition; 0 if no leader has told it. */
    public long lag(TopicIdPartition partition) {
        return fetcherOf.containsKey(partition) ? fetcherOf.get(partition).lag(partition) : 0;
    }

    /** Returns the most committed records that any follower on this broker lacks, as far as the leaders have told it. */
    public long maxLag() {
        return fetchers.values().stream().mapToLong(ReplicaFetcher::maxLag).max().orElse(0);
    }

    // ---- what all fetchers share ----

    EventLoop loop() {
        return loop;
    }

    Pacer newPacer() {
        return partitions.logs().newPacer();
    }

    PeerClient peers() {
        return peers;
    }

    Truncation truncation() {
        return truncation;
    }

    CompactedReplicas compacted() {
        return compacted;
    }

    long wallMs() {
        return env.clock().wallMs();
    }

    long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(env.clock().nanos());
    }

    /**
     * Returns how long a fetch session lasts. The next one names the idle partitions again, which shows the leader that this
     * broker still has all their records. Otherwise the first write after a long pause would make it look too slow.
     */
    long sessionMs() {
        return Math.min(LONGEST_SESSION_MS, settings.get(ReplicationSettings.REPLICA_LAG_TIME_MAX_MS) / 4);
    }

    int nodeId() {
        return metadata.nodeId();
    }

    /** Returns the epoch of this broker's registration, or -1 while it is not registered. */
    long brokerEpoch() {
        return metadata.image().broker(nodeId()).map(MetadataImage.Broker::epoch).orElse(-1L);
    }

    /** Returns the log of a partition, unless it is offline because of a disk error. */
    Optional<PartitionLog> logOf(TopicIdPartition partition) {
        return partitions.isOffline(partition) ? Optional.empty() : partitions.find(partition).map(Partitions.Hosted::log);
    }

    Logs logs() {
        return partitions.logs();
    }

    /** Takes a partition offline until its disk has room. It is not fetched until then, so no leader takes it for in sync. */
    void diskRefused(TopicIdPartition partition, int bytes, IOException why) {
        partitions.diskRefused(partition, bytes, why);
    }

    /** Returns where other brokers reach {@code broker}, if it is available. */
    Optional<InetSocketAddress> addressOf(int broker) {
        return metadata.image().broker(broker).filter(known -> !known.fenced()).flatMap(known -> known.address(listenerName));
    }

    FetchRequestData newRequest() {
        return new FetchRequestData()
                .setMaxWaitMs(settings.get(ReplicationSettings.REPLICA_FETCH_WAIT_MAX_MS))
                .setMinBytes(1)
                .setMaxBytes(settings.get(ReplicationSettings.REPLICA_FETCH_RESPONSE_MAX_BYTES));
    }

    FetchThrottle throttle() {
        return throttle;
    }

    int partitionMaxBytes() {
        return settings.get(ReplicationSettings.REPLICA_FETCH_MAX_BYTES);
    }

    long timeoutMs() {
        return settings.get(ReplicationSettings.REPLICA_SOCKET_TIMEOUT_MS);
    }
}
