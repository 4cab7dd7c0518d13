package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.ShareRequests;
import brokerfromscratch.testkit.SimClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minibroker.log.LogReader;
import minibroker.log.PartitionLog;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.produce.Partitions;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsResponse;

/**
 * A topic of numbered jobs in a {@link SimulatedCluster}, and what an operator does to it. A partition has two replicas, of which
 * one is enough, so an unclean election needs no more than one broker to be down. Most methods let time pass.
 */
final class SimulatedQueue {
    static final String TOPIC = "jobs";
    static final String GROUP = "workers";
    static final short PRODUCE_VERSION = 12;                        // the newest that names its topics
    private static final int PATIENCE_MS = 300_000;
    private static final byte[] SAME_KEY = {1};

    final SimulatedCluster cluster;
    private long nextJob;

    /** Ends the cluster's own load, which only costs time here. */
    SimulatedQueue(SimulatedCluster cluster, int partitions) {
        this.cluster = cluster;
        await("the cluster starts", cluster::isInSync);
        cluster.endLoad();
        cluster.endCommits();
        create(partitions);
    }

    // ---- the operator ----

    /** @param settings each as name=value */
    void create(int partitions, String... settings) {
        create(new CreatableTopic().setName(TOPIC).setNumPartitions(partitions).setReplicationFactor((short) 2), settings);
    }

    /** Creates one partition with these replicas. */
    void createOn(ClusterNode... replicas) {
        var topic = new CreatableTopic().setName(TOPIC).setNumPartitions(-1).setReplicationFactor((short) -1);
        topic.assignments().add(new CreatableReplicaAssignment().setBrokerIds(Stream.of(replicas).map(node -> node.id).toList()));
        create(topic);
    }

    private void create(CreatableTopic topic, String... settings) {
        Stream.concat(Stream.of("min.insync.replicas=1", "retention.ms=-1"), Stream.of(settings)).map(each -> each.split("="))
                .forEach(each -> topic.configs().add(new CreatableTopicConfig().setName(each[0]).setValue(each[1])));
        var request = new CreateTopicsRequestData().setTimeoutMs(3_000);
        request.topics().add(topic);
        ask(request, Errors.TOPIC_ALREADY_EXISTS);
        await("the topic is known", () -> topic().isPresent());
    }

    void delete() {
        var topicId = topic().orElseThrow().id();
        ask(new DeleteTopicsRequestData().setTimeoutMs(3_000).setTopics(List.of(new DeleteTopicState().setTopicId(topicId))),
                Errors.UNKNOWN_TOPIC_ID);
        await("the running brokers know that", () -> topic().isEmpty());
    }

    void growTo(int partitions) {
        var request = new CreatePartitionsRequestData().setTimeoutMs(3_000);
        request.topics().add(new CreatePartitionsTopic().setName(TOPIC).setCount(partitions).setAssignments(null));
        ask(request, Errors.INVALID_PARTITIONS);
        await("the partition is known", () -> partition(partitions - 1).isPresent());
    }

    /** Kills the leader, and starts the other replica, which leads even if it lacks records. */
    void replaceLeaderUncleanly(int partition) {
        var other = follower(partition);
        leader(partition).machine.kill();
        other.bootIfDown();
        var request = new ElectLeadersRequestData().setElectionType(ElectionType.UNCLEAN.value).setTimeoutMs(3_000);
        request.topicPartitions().add(new TopicPartitions().setTopic(TOPIC).setPartitions(List.of(partition)));
        for (int tries = 0; tries < 30 && partition(partition).filter(now -> now.leader() == other.id).isEmpty(); tries++) {
            cluster.clients.loop().submit(() ->
                    newClient(other).ask(ApiKeys.ELECT_LEADERS, (short) 2, request, any -> {}));
            cluster.simulation.runFor(1_000);
        }
    }

    // ---- clients ----

    /** Lets a member join. It never sends another heartbeat. */
    void join() {
        ask(requests(0).heartbeat("member", 0));
    }

    /** Returns the numbers of the new jobs. */
    List<Long> write(int partition, int jobs) {
        var first = nextJob;
        ask(produce(partition, jobs));
        return Stream.iterate(first, job -> job + 1).limit(jobs).toList();
    }

    ProduceRequestData produce(int partition, int jobs) {
        var records = Stream.generate(() -> ("job " + nextJob++).getBytes(StandardCharsets.UTF_8))
                .map(value -> new SimpleRecord(0, SAME_KEY, value));
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(3_000);
        request.topicData().add(new TopicProduceData().setName(TOPIC).setPartitionData(List.of(new PartitionProduceData()
                .setIndex(partition)
                .setRecords(MemoryRecords.withRecords(Compression.NONE, records.limit(jobs).toArray(SimpleRecord[]::new))))));
        return request;
    }

    static long jobOf(ByteBuffer value) {
        return Long.parseLong(StandardCharsets.UTF_8.decode(value).toString().split(" ")[1]);
    }

    /** Returns the lag of each partition that the group has fetched. */
    List<Long> lags() {
        var response = (DescribeShareGroupOffsetsResponse) ask(requests(0).describeOffsets());
        return response.data().groups().get(0).topics().stream().flatMap(topic -> topic.partitions().stream())
                .map(each -> each.lag()).toList();
    }

    ShareRequests requests(int partition) {
        return new ShareRequests(GROUP, TOPIC, topic().map(Topic::id).orElse(Uuid.ZERO_UUID), partition);
    }

    SimClient newClient(ClusterNode broker) {
        return new SimClient(cluster.clients.env(), cluster.clients.loop(), broker.address());
    }

    /** Asks one broker after the other, until the response has no errors but these. */
    AbstractResponse ask(ApiMessage request, Errors... alsoFine) {
        var api = ApiKeys.forId(request.apiKey());
        var fine = Set.copyOf(Stream.concat(Stream.of(Errors.NONE), Stream.of(alsoFine)).toList());
        Predicate<AbstractResponse> isFine = response -> fine.containsAll(response.errorCounts().keySet());
        var responses = new ArrayList<AbstractResponse>();
        var version = api == ApiKeys.PRODUCE ? PRODUCE_VERSION : api.latestVersion(false);
        cluster.clients.loop().submit(() ->
                cluster.newClient().askUntil(api, version, request, same -> same, isFine, responses::add));
        await(api + " succeeds", () -> !responses.isEmpty());
        return responses.get(0);
    }

    /** Sends a request of a share session over a new connection, which stays open. */
    AbstractResponse askOnce(ClusterNode broker, ApiMessage request) {
        var responses = new ArrayList<AbstractResponse>();
        cluster.clients.loop().submit(() -> newClient(broker)
                .ask(ApiKeys.forId(request.apiKey()), (short) 2, request, response -> response.ifPresent(responses::add)));
        await("the broker answers", () -> !responses.isEmpty());
        return responses.get(0);
    }

    void await(String what, BooleanSupplier done) {
        assertThat(cluster.simulation.runUntil(done, PATIENCE_MS)).as(what).isTrue();
    }

    // ---- what the running brokers know ----

    private Stream<Topic> topics() {
        return cluster.nodes.stream().filter(ClusterNode::isReady).flatMap(node -> node.broker().image().topic(TOPIC).stream());
    }

    Optional<Topic> topic() {
        return topics().max(Comparator.comparingInt(topic -> topic.partitions().size()));
    }

    Optional<PartitionRecord> partition(int number) {
        return topics().flatMap(topic -> topic.partition(number).stream())
                .max(Comparator.comparingInt(PartitionRecord::partitionEpoch));
    }

    /** Returns the leader, or the first replica if there is none. */
    ClusterNode leader(int partition) {
        var now = partition(partition).orElseThrow();
        return cluster.nodes.get((now.leader() < 0 ? now.replicas().get(0) : now.leader()) - 1);
    }

    ClusterNode follower(int partition) {
        return partition(partition).orElseThrow().replicas().stream().map(id -> cluster.nodes.get(id - 1))
                .filter(node -> node != leader(partition)).findAny().orElseThrow();
    }

    /** Returns the log on a broker, as soon as that has opened it. */
    Optional<PartitionLog> log(ClusterNode node, int partition) {
        var broker = node.broker();
        return broker.image().partition(TOPIC, partition).flatMap(broker.partitions()::find).map(Partitions.Hosted::log);
    }

    /** Returns the jobs in the leader's log, by offset. */
    Map<Long, Long> jobsInLog(int partition) {
        var log = log(leader(partition), partition).orElseThrow();
        var reader = new LogReader(log, log.offsets().logStartOffset(), log.offsets().logEndOffset());
        var jobs = new TreeMap<Long, Long>();
        try {
            for (var isMore = true; isMore;) {
                isMore = reader.read(1 << 20, (batch, all) -> all.forEach(each -> jobs.put(each.offset(), jobOf(each.value()))));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return jobs;
    }
}
