package brokerfromscratch.checks.cluster;

import brokerfromscratch.testkit.SimClient;
import brokerfromscratch.testkit.SimProducer;
import brokerfromscratch.testkit.SimReader;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import minibroker.metadata.Candidates;
import minibroker.metadata.EligibleReplicas;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.simulator.SeededRuns.Run;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicCollection;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfigCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.CreateTopicsResponse;

/**
 * Three complete brokers in virtual time. On a machine of their own, an idempotent producer writes and a consumer reads one
 * partition, and groups commit offsets.
 */
final class SimulatedCluster {
    static final TopicPartition PARTITION = new TopicPartition("readings", 0);
    private static final SortedMap<String, String> SETTINGS = new TreeMap<>(Map.of("min.insync.replicas", "2",
            "internal.segment.bytes", "3000", "message.timestamp.type", "LogAppendTime"));     // clocks may jump
    private static final String OFFSETS = "__consumer_offsets";
    private static final int MAX_RECORDS_PER_BATCH = 5;
    private static final int LONGEST_PAUSE_MS = 200;

    final Simulation simulation;
    final List<ClusterNode> nodes;
    final SimNode clients;
    final List<String> sent = new ArrayList<>();
    private final SplittableRandom random;
    private final List<SimClient> connections = new ArrayList<>();       // of the producer and the consumer
    private SimProducer producer;                              // null until the topic exists
    private SimReader consumer;
    private OffsetCommits commits;
    private boolean isLoaded = true;

    SimulatedCluster(Simulation simulation, SplittableRandom random) {
        this(simulation, random, 1);
    }

    /** With three disks for each broker, the partition is on the second one, and the committed offsets are on the third. */
    SimulatedCluster(Simulation simulation, SplittableRandom random, int disks) {
        this(simulation, random, disks, node -> {});
    }

    /** @param prepare changes the settings of each broker before its first start */
    SimulatedCluster(Simulation simulation, SplittableRandom random, int disks, Consumer<ClusterNode> prepare) {
        this.simulation = simulation;
        this.random = random;
        this.nodes = IntStream.rangeClosed(1, 3).mapToObj(id -> new ClusterNode(id, simulation.addNode("broker-" + id))).toList();
        this.clients = simulation.addNode("clients");
        nodes.forEach(node -> IntStream.range(1, disks).forEach(more -> node.machine.addDisk()));
        nodes.forEach(prepare.andThen(ClusterNode::bootIfDown));
        clients.boot(node -> {
            if (disks > 1) {
                create("on-the-first-disk", this::beginLoad);
            } else {
                beginLoad();
            }
        });
    }

    /** Returns a cluster that is in sync, and whose producer has stopped. */
    static SimulatedCluster idle(Run run) {
        var cluster = new SimulatedCluster(run.simulation(), run.random());
        cluster.endLoad();
        cluster.simulation.runUntil(cluster::isInSync, 60_000);
        return cluster;
    }

    private void beginLoad() {
        create(PARTITION.topic(), () -> {
            connections.addAll(List.of(newClient(), newClient()));
            producer = new SimProducer(connections.get(0), clients.env(), PARTITION);
            consumer = new SimReader(connections.get(1), PARTITION);
            commits = new OffsetCommits(newClient());
            sendBatches();
        });
    }

    void create(String topicName, Runnable then) {
        create(topicName, 1, then);
    }

    void create(String topicName, int partitions, Runnable then) {
        newClient().askUntil(ApiKeys.CREATE_TOPICS, (short) 7, topic(topicName, partitions), CreateTopicsResponse.class::cast,
                response -> response.errorCounts().containsKey(Errors.NONE)
                        || response.errorCounts().containsKey(Errors.TOPIC_ALREADY_EXISTS), created -> then.run());
    }

    static CreateTopicsRequestData topic(String topicName, int partitions) {
        var configs = new CreatableTopicConfigCollection();
        SETTINGS.forEach((name, value) -> configs.add(new CreatableTopicConfig().setName(name).setValue(value)));
        var topic = new CreatableTopic().setName(topicName).setConfigs(configs)
                .setNumPartitions(partitions).setReplicationFactor((short) 3);
        return new CreateTopicsRequestData().setTimeoutMs(3_000)
                .setTopics(new CreatableTopicCollection(List.of(topic).iterator()));
    }

    SimClient newClient() {
        return new SimClient(clients.env(), clients.loop(),
                nodes.stream().map(ClusterNode::address).toArray(InetSocketAddress[]::new));
    }

    /** Creates a consumer that begins with the first record. Call this in an event of the machine {@link #clients}. */
    SimReader newConsumer() {
        return new SimReader(newClient(), PARTITION);
    }

    /** Lets the producer and the consumer forget their leader, and believe the next broker that answers. */
    void bootstrapAgain() {
        clients.loop().submit(() -> connections.forEach(client -> client.disconnect("it bootstraps again")));
    }

    /** Cuts a broker off from the others, so that it doesn't learn if it's replaced. Clients still reach it. */
    void cutFromPeers(ClusterNode alone) {
        nodes.stream().filter(node -> node != alone).forEach(node -> simulation.network().cut(alone.machine, node.machine));
    }

    /** Cuts a broker off, and waits until the others have taken over its partitions. */
    void replace(ClusterNode old) {
        cutFromPeers(old);
        simulation.runFor(10_000);
    }

    /** Returns a broker's response, or empty if the request has timed out. */
    Optional<AbstractResponse> askOnce(ClusterNode broker, int version, ApiMessage request) {
        var answers = new ArrayList<Optional<AbstractResponse>>();
        clients.loop().submit(() -> new SimClient(clients.env(), clients.loop(), broker.address()).waitingAtMost(20_000)
                .ask(ApiKeys.forId(request.apiKey()), (short) version, request, answers::add));
        simulation.runUntil(() -> !answers.isEmpty(), 60_000);
        return answers.get(0);
    }

    /** Lets time pass, and calls {@code check} again and again. */
    void run(long virtualMs, Runnable check) {
        for (var end = simulation.nowMs() + virtualMs; simulation.nowMs() < end; ) {
            simulation.runFor(1 + random.nextInt(LONGEST_PAUSE_MS));
            check.run();
        }
    }

    /** Ends the load. The producer still needs some time to send its last batches. */
    void endLoad() {
        isLoaded = false;
    }

    /** Lets the groups stop committing, which saves much time in a long run. */
    void endCommits() {
        commits.end();
    }

    private void sendBatches() {
        if (isLoaded) {
            sendBatch();
            simulation.after(random.nextInt(LONGEST_PAUSE_MS), this::sendBatches);
        }
    }

    private void sendBatch() {
        var first = sent.size();
        var last = first + random.nextInt(MAX_RECORDS_PER_BATCH);
        var values = IntStream.rangeClosed(first, last).mapToObj(i -> "reading " + i).toList();
        sent.addAll(values);
        clients.loop().submit(() -> producer.send(values));
    }

    Optional<SimProducer> producer() {
        return Optional.ofNullable(producer);
    }

    SimReader consumer() {
        return consumer;
    }

    OffsetCommits commits() {
        return commits;
    }

    /** Returns the newest state of the partition that any running broker knows; empty until the topic exists. */
    Optional<PartitionRecord> partition() {
        return newest(PARTITION.topic(), 0);
    }

    ClusterNode leader() {
        return nodes.get(partition().orElseThrow().leader() - 1);
    }

    /** Returns the candidates of the partition, as the first running broker knows them. */
    Candidates candidates() {
        var image = nodes.stream().filter(ClusterNode::isReady).findFirst().orElseThrow().broker().image();
        return EligibleReplicas.in(image).of(partition().orElseThrow()).candidates();
    }

    Optional<PartitionRecord> newest(String topicName, int partition) {
        return nodes.stream().filter(ClusterNode::isReady).map(node -> node.broker().image())
                .flatMap(image -> image.topic(topicName).flatMap(topic -> topic.partition(partition)).stream())
                .max(Comparator.comparingInt(PartitionRecord::partitionEpoch));
    }

    /** Returns true if all brokers run, and each replica has all acknowledged records. */
    boolean isInSync() {
        return nodes.stream().allMatch(ClusterNode::isReady) && newest(PARTITION.topic(), 0).isPresent()
                && newest(OFFSETS, 0).isPresent()
                && partitions().stream().map(each -> newest(each.topic(), each.partition()).orElseThrow())
                        .allMatch(now -> now.isr().size() == now.replicas().size());
    }

    /** Returns the partitions of all running brokers. */
    List<TopicPartition> partitions() {
        return nodes.stream().filter(ClusterNode::isReady).flatMap(node -> node.broker().partitions().names().stream())
                .distinct().toList();
    }
}
