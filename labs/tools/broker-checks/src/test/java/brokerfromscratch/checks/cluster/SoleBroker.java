package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.TransactionRequests;
import brokerfromscratch.testkit.SimClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import minibroker.Broker;
import minibroker.BrokerConfig;
import minibroker.log.PartitionLog;
import minibroker.produce.Partitions;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;

/** One broker with one partition of small segments. Each method lets virtual time pass until its work is done. */
final class SoleBroker {
    static final TopicPartition PARTITION = new TopicPartition("readings", 0);
    static final int CHECKPOINT_INTERVAL_MS = 20_000;

    private static final int PORT = 9092;
    private static final int PATIENCE_MS = 60_000;
    private static final Map<String, String> SETTINGS = Map.of("node.id", "1", "log.dirs", "on-a-simulated-disk",
            "listeners", "PLAINTEXT://127.0.0.1:" + PORT, "transaction.state.log.num.partitions", "1",
            "log.cleaner.backoff.ms", "1000", "log.cleaner.io.buffer.size", "4096",
            "log.flush.offset.checkpoint.interval.ms", "" + CHECKPOINT_INTERVAL_MS);

    final Simulation simulation;
    final SimNode server;

    private final SimNode laptop;
    private final Map<String, String> settings = new TreeMap<>(SETTINGS);
    private SimClient client;
    private Broker broker;                   // null until it is ready

    SoleBroker(Simulation simulation) {
        this(simulation, Map.of());
    }

    SoleBroker(Simulation simulation, Map<String, String> moreSettings) {
        settings.putAll(moreSettings);
        this.simulation = simulation;
        this.server = simulation.addNode("server");
        this.laptop = simulation.addNode("laptop");
        server.onExit(why -> {});
        laptop.boot(node -> client = newClient());
    }

    void createTopic(String cleanupPolicy, int segmentBytes) {
        var topic = new CreatableTopic().setName(PARTITION.topic()).setNumPartitions(1).setReplicationFactor((short) 1);
        topic.configs().add(new CreatableTopicConfig().setName("cleanup.policy").setValue(cleanupPolicy));
        topic.configs().add(new CreatableTopicConfig().setName("internal.segment.bytes").setValue("" + segmentBytes));
        topic.configs().add(new CreatableTopicConfig().setName("index.interval.bytes").setValue("200"));
        topic.configs().add(new CreatableTopicConfig().setName("retention.ms").setValue("-1"));
        topic.configs().add(new CreatableTopicConfig().setName("delete.retention.ms").setValue("1000"));
        topic.configs().add(new CreatableTopicConfig().setName("min.cleanable.dirty.ratio").setValue("0.3"));
        var request = new CreateTopicsRequestData().setTimeoutMs(3_000);
        request.topics().add(topic);
        ask(7, request);
    }

    /** Returns false if the broker has crashed, or refuses to start. */
    boolean start() {
        broker = null;
        server.boot(node -> {
            try {
                Broker.start(node.env(), node.loop(), BrokerConfig.of(settings), ready -> broker = ready);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        simulation.runUntil(() -> broker != null || !server.isUp(), PATIENCE_MS);
        return broker != null;
    }

    void stop() {
        server.loop().submit(() -> {
            try {
                broker.shutdown();
                broker = null;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        assertThat(simulation.runUntil(() -> broker == null, PATIENCE_MS)).as("the broker stops").isTrue();
        server.kill();
    }

    PartitionLog log() {
        return hosted().log();
    }

    Partitions.Hosted hosted() {
        return broker.partitions().find(broker.image().partition(PARTITION.topic(), 0).orElseThrow()).orElseThrow();
    }

    AbstractResponse askOnce(int version, ApiMessage request) {
        var answer = new AtomicReference<AbstractResponse>();
        laptop.loop().submit(() -> newClient()
                .ask(ApiKeys.forId(request.apiKey()), (short) version, request, response -> response.ifPresent(answer::set)));
        assertThat(simulation.runUntil(() -> answer.get() != null, PATIENCE_MS)).as("there is an answer to %s", request).isTrue();
        return answer.get();
    }

    /** Repeats a request as clients do, and returns its successful response. */
    AbstractResponse ask(int version, ApiMessage request) {
        var answer = new AtomicReference<AbstractResponse>();
        laptop.loop().submit(() -> client.askUntil(ApiKeys.forId(request.apiKey()), (short) version, request, each -> each,
                each -> !(TransactionRequests.errorOf(each).exception() instanceof RetriableException), answer::set));
        assertThat(simulation.runUntil(() -> answer.get() != null, PATIENCE_MS)).as("there is an answer to %s", request).isTrue();
        assertThat(TransactionRequests.errorOf(answer.get())).as("the answer to %s", request).isEqualTo(Errors.NONE);
        return answer.get();
    }

    /** Returns all values that a read-committed consumer gets, and fails if a transaction holds it back. */
    List<String> readCommitted() {
        var reader = new AtomicReference<CommittedReader>();
        laptop.loop().submit(() -> reader.set(new CommittedReader(newClient(), PARTITION, log().offsets().logStartOffset())));
        assertThat(simulation.runUntil(() -> reader.get() != null && reader.get().isAtEnd(), PATIENCE_MS))
                .as("a consumer reaches the end of %s", log()).isTrue();
        return List.copyOf(reader.get().values);
    }

    private SimClient newClient() {
        return new SimClient(laptop.env(), laptop.loop(), server.address(PORT));
    }
}
