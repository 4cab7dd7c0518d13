package brokerfromscratch.console;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.MetadataResponse.PartitionMetadata;
import org.apache.kafka.common.utils.Utils;

/**
 * Asks the brokers who leads, who is in sync, and where each log ends. One thread calls {@link #look}; any may read.
 *
 * <p>A broker with another cluster id counts as silent. If none of ours answers, and such a broker has a bootstrap address, we
 * forget our cluster and follow that one.
 */
final class ClusterWatch implements AutoCloseable {
    private static final long CONNECT_TIMEOUT_MS = 10_000;

    private final List<String> bootstrap;
    private final Login login;
    private final Events events;
    private final Map<String, BrokerConnection> connections = new ConcurrentHashMap<>();
    private final SortedMap<Integer, String> addresses = new TreeMap<>();       // also of brokers that have left the metadata
    private final Map<TopicPartition, Long> highWatermarks = new HashMap<>();
    private final Map<TopicPartition, Map<Integer, Long>> logEndOffsets = new HashMap<>();
    private final Set<String> ofOtherClusters = new HashSet<>();                 // addresses
    private NewestMetadata newest = new NewestMetadata();
    private String clusterId;
    private Map<String, Uuid> topicIds = Map.of();
    private List<PartitionMetadata> partitions = List.of();
    private volatile Cluster latest = new Cluster(null, List.of(), new TreeMap<>(), Map.of(), false);

    ClusterWatch(String bootstrapServers, Login login, Events events) {
        this.bootstrap = Stream.of(bootstrapServers.split(",", -1)).map(String::strip).toList();
        this.login = login;
        this.events = events;
        for (var address : bootstrap) {
            if (!address.matches(".+:\\d{1,5}") || Utils.getHost(address) == null || Utils.getPort(address) > 65_535) {
                throw new Refusal("--bootstrap needs HOST:PORT, such as 127.0.0.1:9092, but has '" + address + "'");
            }
        }
        bootstrap.forEach(this::connection);
    }

    /** Returns when a broker answers at the address that the cluster advertises for it. */
    void connect() throws InterruptedException {
        var beganMs = Events.nowMs();
        for (look(); latest.nodes().stream().noneMatch(Cluster.Node::answers); look()) {
            var refusals = connections.values().stream().flatMap(connection -> connection.refusal().stream()).toList();
            if (refusals.size() == connections.size() || Events.nowMs() - beganMs > CONNECT_TIMEOUT_MS) {
                throw new Refusal(refusals.isEmpty() ? silence() : refusals.get(0));
            }
            Thread.sleep(200);
        }
    }

    private String silence() {
        return "no broker answers at " + (addresses.isEmpty()
            ? Events.listed(bootstrap) + ". Is it running? If it has TLS or logins, --command-config needs the settings for them"
            : Events.listed(addresses.values()) + ", the cluster's advertised.listeners");
    }

    Cluster latest() {
        return latest;
    }

    /** Returns the addresses for a new client: those of the brokers that answer, if there are any. */
    String bootstrapServers() {
        var answering = latest.nodes().stream().filter(Cluster.Node::answers).map(Cluster.Node::address).toList();
        return String.join(",", answering.isEmpty() ? bootstrap : answering);
    }

    void look() {
        var isKnown = readMetadata();
        readOffsets();
        var before = latest;
        latest = new Cluster(clusterId, addresses.keySet().stream().map(this::node).toList(), partitions.stream().collect(
            Collectors.groupingBy(PartitionMetadata::topic, TreeMap::new, Collectors.mapping(this::view, Collectors.toList()))),
            topicIds, isKnown);
        for (var change : Changes.between(before, latest)) {
            if (Changes.isAboutLeader(change)) {
                events.mark(0, change);
            } else {
                events.add(change);
            }
        }
    }

    /** Returns false if no broker has recent metadata. */
    private boolean readMetadata() {
        var answers = new HashMap<String, NewestMetadata.Answer>();
        connections.forEach((address, connection) -> connection.metadata()
            .ifPresent(metadata -> answers.put(address, new NewestMetadata.Answer(metadata, connection.answersSinceMs()))));
        if (clusterId == null || answers.values().stream().noneMatch(answer -> clusterId.equals(answer.metadata().clusterId()))) {
            bootstrap.stream().filter(answers::containsKey).map(address -> answers.get(address).metadata().clusterId())
                .filter(Objects::nonNull).findFirst().ifPresent(this::follow);
        }
        ofOtherClusters.clear();
        answers.keySet().stream().filter(address -> isOther(answers.get(address).metadata())).forEach(ofOtherClusters::add);
        answers.keySet().removeAll(ofOtherClusters);
        var chosen = newest.choose(List.copyOf(answers.values()), latest.hasMajority(), Events.nowMs());
        chosen.ifPresent(this::accept);
        return chosen.isPresent();
    }

    private boolean isOther(MetadataResponse metadata) {
        return metadata.clusterId() != null && !metadata.clusterId().equals(clusterId);
    }

    private void follow(String newClusterId) {
        clusterId = newClusterId;
        newest = new NewestMetadata();
        topicIds = Map.of();
        addresses.clear();
        connections.keySet().stream().filter(address -> !bootstrap.contains(address)).toList()
            .forEach(address -> connections.remove(address).close());
    }

    private void accept(MetadataResponse metadata) {
        metadata.brokers().forEach(node -> addresses.put(node.id(), Utils.formatAddress(node.host(), node.port())));
        partitions = metadata.topicMetadata().stream().flatMap(topic -> topic.partitionMetadata().stream())
            .sorted(Comparator.comparingInt(PartitionMetadata::partition)).toList();
        var before = topicIds;
        topicIds = metadata.topicMetadata().stream().filter(topic -> !topic.partitionMetadata().isEmpty())
            .collect(Collectors.toMap(MetadataResponse.TopicMetadata::topic, MetadataResponse.TopicMetadata::topicId));
        var same = new HashSet<>(names(partition -> topicIds.get(partition.topic()).equals(before.get(partition.topic()))));
        highWatermarks.keySet().retainAll(same);
        logEndOffsets.keySet().retainAll(same);
    }

    /**
     * Reads high watermarks, then followers, then leaders. The logs grow meanwhile, so another order could show what never
     * happens: an in-sync replica behind the high watermark, or a follower ahead of its leader.
     */
    private void readOffsets() {
        addresses.keySet().stream().filter(id -> !ofOtherClusters.contains(addresses.get(id)))
            .forEach(id -> highWatermarks.putAll(connection(addresses.get(id)).highWatermarks(ledBy(id))));
        addresses.keySet().forEach(id -> readLogEnds(id, names(each -> leader(each) != id && each.replicaIds.contains(id))));
        addresses.keySet().forEach(id -> readLogEnds(id, ledBy(id)));
    }

    private void readLogEnds(int broker, List<TopicPartition> names) {
        if (answers(broker)) {
            connection(addresses.get(broker)).logEndOffsets(names)
                .forEach((name, end) -> logEndOffsets.computeIfAbsent(name, first -> new HashMap<>()).put(broker, end));
        }
    }

    private boolean answers(int broker) {
        return connection(addresses.get(broker)).answers() && !ofOtherClusters.contains(addresses.get(broker));
    }

    private Cluster.Node node(int id) {
        return new Cluster.Node(id, addresses.get(id), answers(id),
            ledBy(id).stream().filter(name -> !Topic.isInternal(name.topic())).count());
    }

    private Cluster.Partition view(PartitionMetadata partition) {
        var ends = logEndOffsets.getOrDefault(partition.topicPartition, Map.of());
        var replicas = partition.replicaIds.stream().sorted()
            .map(id -> new Cluster.Replica(id, partition.inSyncReplicaIds.contains(id), ends.get(id))).toList();
        return new Cluster.Partition(partition.partition(), leader(partition), partition.leaderEpoch.orElse(0),
            highWatermarks.get(partition.topicPartition), replicas);
    }

    private List<TopicPartition> ledBy(int broker) {
        return names(partition -> leader(partition) == broker);
    }

    private List<TopicPartition> names(Predicate<PartitionMetadata> wanted) {
        return partitions.stream().filter(wanted).map(partition -> partition.topicPartition).toList();
    }

    private static int leader(PartitionMetadata partition) {
        return partition.leaderId.orElse(Cluster.NOBODY);
    }

    private BrokerConnection connection(String address) {
        return connections.computeIfAbsent(address, first -> new BrokerConnection(address, login));
    }

    @Override
    public void close() {
        connections.values().forEach(BrokerConnection::close);
    }
}
