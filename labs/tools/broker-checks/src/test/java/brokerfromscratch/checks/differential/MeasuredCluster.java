package brokerfromscratch.checks.differential;

import static org.awaitility.Awaitility.await;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.ClusterPlan;
import brokerfromscratch.brokers.metrics.Exporter;
import brokerfromscratch.brokers.metrics.Samples;
import brokerfromscratch.testkit.Clients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Three brokers of either kind with the exporter, and the situations in which their metrics are compared. Each situation builds
 * on those before it, and leaves nothing to chance: it names the brokers and the directories of all replicas.
 */
final class MeasuredCluster implements AutoCloseable {
    /** Brings the cluster into a situation, and returns when the metadata shows it. */
    interface Situation {
        void reach() throws Exception;
    }

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Map<String, String> SETTINGS = Map.of(
            "auto.leader.rebalance.enable", "false", "replica.fetch.max.bytes", "1024", "offsets.topic.num.partitions", "1",
            "transaction.state.log.num.partitions", "1", "log.cleaner.dedupe.buffer.size", "8000000");
    private static final Map<String, List<Integer>> TOPICS = Map.of(
            "three", List.of(1, 2, 3), "led-by-3", List.of(3, 1, 2), "two", List.of(1, 3), "one", List.of(3),
            "follower-moves", List.of(1, 2), "leader-moves", List.of(1, 2), "unclean", List.of(3),
            "led-in-b", List.of(2, 1), "copied-in-b", List.of(1, 2), "only-in-b", List.of(2));
    private static final int RECORDS = 30;

    private final Exporter exporter;
    private final List<Broker> brokers;
    private Clients clients;
    private Admin admin;

    MeasuredCluster(Path folder, Exporter exporter, Function<Path, List<String>> command) throws IOException {
        this.exporter = exporter;
        var commands = new HashMap<Path, List<String>>();       // asking again would format Kafka's directories again
        var measured = exporter.addedTo(file -> commands.computeIfAbsent(file, command));
        brokers = new ClusterPlan(3, (id, home, settings) -> new Broker(home, measured,
                port -> settings.apply(port).with(Map.of("log.dirs", home.resolve("data") + "," + home.resolve("b")))))
                .in(folder.toRealPath()).with(SETTINGS).build().brokers();
    }

    List<Map.Entry<String, Situation>> situations() {
        return List.of(
                Map.entry("records were written, rejected and read", this::traffic),
                Map.entry("two replicas are being moved", this::startMoves),
                Map.entry("the moves are complete", this::completeMoves),
                Map.entry("broker 3 was killed", this::kill),
                Map.entry("a leader was elected that was not in sync", this::electUnclean),
                Map.entry("broker 3 is back", this::restart),
                Map.entry("a directory of broker 2 has failed", this::failDirectory),
                Map.entry("two groups have members, and a transaction is open", this::coordinate));
    }

    /** Returns the metrics of each broker; none for one that does not run. */
    List<Samples> metrics() throws IOException {
        var all = new ArrayList<Samples>();
        for (var broker : brokers) {
            all.add(broker.isRunning() ? exporter.read(broker) : Samples.NONE);
        }
        return all;
    }

    private void traffic() throws Exception {
        for (var broker : brokers) {
            broker.launch();
        }
        for (var broker : brokers) {
            broker.awaitReady();
        }
        clients = Clients.of(brokers.get(0).bootstrapServers());
        admin = clients.admin();
        until(() -> admin.describeCluster().nodes().get().size() == 3);
        for (var topic : TOPICS.keySet()) {
            requestDirectory(topic);
            clients.createTopic(topic, 1, TOPICS.get(topic));
            send(topic, RECORDS);
        }
        clients.createTopic(new NewTopic("strict", Map.of(0, List.of(1)))
                .configs(Map.of("max.message.bytes", "500", "cleanup.policy", "compact")));
        sendRejected(new ProducerRecord<>("strict", "key", "x".repeat(1_000)));
        sendRejected(new ProducerRecord<>("strict", "no key"));
        clients.read("three", RECORDS);
    }

    /** Both brokers answer with an error, because the replica does not exist yet, and remember the directory. */
    private void requestDirectory(String topic) {
        var directory = brokers.get(1).data().resolveSibling(topic.endsWith("-in-b") ? "b" : "data");
        admin.alterReplicaLogDirs(Map.of(new TopicPartitionReplica(topic, 0, 2), directory.toString())).all()
                .toCompletionStage().exceptionally(expected -> null).toCompletableFuture().join();
    }

    /** A broker with a throttle of one byte per second still sends a batch now and then, but not all of them. */
    private void startMoves() throws Exception {
        for (var topic : List.of("follower-moves", "leader-moves")) {
            set(new ConfigResource(ConfigResource.Type.TOPIC, topic), "follower.replication.throttled.replicas", "0:3");
        }
        throttle(1);
        move("follower-moves", List.of(1, 3));
        move("leader-moves", List.of(3, 2));
    }

    private void completeMoves() throws Exception {
        throttle(1_000_000);
        until(() -> admin.listPartitionReassignments().reassignments().get().isEmpty());
    }

    private void kill() throws Exception {
        brokers.get(2).kill();
        until(() -> clients.inSyncReplicas("two", 0).equals(List.of(1)));
        sendRejected(new ProducerRecord<>("two", "too few replicas"));
        send("three", 1);
    }

    /** The move gives the partition replicas that run, but have nothing. */
    private void electUnclean() throws Exception {
        move("unclean", List.of(3, 1, 2));
        admin.electLeaders(ElectionType.UNCLEAN, Set.of(new TopicPartition("unclean", 0))).all().get();
        until(() -> admin.listPartitionReassignments().reassignments().get().isEmpty());
    }

    private void restart() throws Exception {
        brokers.get(2).start();
        for (var topic : List.of("three", "led-by-3", "two", "follower-moves", "leader-moves", "unclean")) {
            until(() -> clients.inSyncReplicas(topic, 0).contains(3));
        }
    }

    /** Kafka notices it when it writes its high watermarks. */
    private void failDirectory() throws Exception {
        var directory = brokers.get(1).data().resolveSibling("b");
        Files.move(directory, directory.resolveSibling("away"));
        until(() -> clients.leader("only-in-b", 0) < 0 && clients.inSyncReplicas("copied-in-b", 0).equals(List.of(1)));
    }

    /** Kafka counts its groups once a minute. */
    private void coordinate() throws Exception {
        clients.createTopic("__consumer_offsets", 1, List.of(1, 3));
        clients.createTopic("__transaction_state", 1, List.of(1, 3));
        for (var protocol : List.of("classic", "consumer")) {
            var member = clients.consumer(Map.of("group.id", protocol, "group.protocol", protocol,
                    "auto.offset.reset", "earliest", "enable.auto.commit", false));
            member.subscribe(List.of("one"));
            Clients.next(member, RECORDS);
        }
        var producer = clients.producer(Map.of("transactional.id", "open", "transaction.timeout.ms", 600_000));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("three", "not committed")).get();
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(10)).ignoreExceptions().until(() ->
                exporter.read(brokers.get(0)).sum("kafka_server_group_coordinator_metrics_group_count") == 2);
    }

    /** Each record is a batch and a request of its own. */
    private void send(String topic, int count) throws Exception {
        try (var producer = clients.producer(Map.of("enable.idempotence", false, "linger.ms", 0))) {
            for (int i = 0; i < count; i++) {
                producer.send(new ProducerRecord<>(topic, "x".repeat(1_000))).get();
            }
        }
    }

    private void sendRejected(ProducerRecord<String, String> record) throws InterruptedException {
        try (var producer = clients.producer(Map.of("enable.idempotence", false, "retries", 0))) {
            producer.send(record).get();
        } catch (ExecutionException rejected) {
            return;
        }
        throw new AssertionError("the broker has accepted " + record);
    }

    private void move(String topic, List<Integer> replicas) throws Exception {
        var target = Optional.of(new NewPartitionReassignment(replicas));
        admin.alterPartitionReassignments(Map.of(new TopicPartition(topic, 0), target)).all().get();
    }

    private void throttle(int bytesPerSecond) throws Exception {
        set(new ConfigResource(ConfigResource.Type.BROKER, "3"), "follower.replication.throttled.rate", "" + bytesPerSecond);
    }

    private void set(ConfigResource resource, String name, String value) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).ignoreExceptions().until(condition);
    }

    @Override
    public void close() {
        if (clients != null) {
            clients.close();
        }
        brokers.stream().filter(Broker::isRunning).map(broker -> ProcessHandle.of(broker.pid())).flatMap(Optional::stream)
                .forEach(process -> {
                    process.destroyForcibly();
                    process.onExit().join();
                });
    }
}
