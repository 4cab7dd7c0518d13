package brokerfromscratch.checks;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.zookeeper.TemporaryZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import minibroker.BrokerConfig;
import minibroker.EmbeddedBroker;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.errors.LogDirNotFoundException;
import org.apache.kafka.common.errors.ReplicaNotAvailableException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real folders and Kafka's clients. {@code SimulatedDirectoriesCheck} has the brokers of a Raft quorum. */
@DisplayName("A broker with several log.dirs")
@Tag("long")
class LogDirsCheck {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final TopicPartition IN_A = new TopicPartition("readings", 0);
    private static final TopicPartition IN_B = new TopicPartition("readings", 1);

    @TempDir
    private Path folder;
    private final Map<String, String> settings = new TreeMap<>(Map.of("listeners", "PLAINTEXT://127.0.0.1:0"));
    private EmbeddedBroker broker;                             // number 1
    private Clients clients;

    @AfterEach
    void stop() {
        if (broker != null) {
            clients.close();
            broker.close();
            broker = null;
        }
    }

    @Test
    @DisplayName("puts new partitions where the fewest are, also into a folder that is added later, and finds them in any order")
    void spreads() throws Exception {
        fill("a", "b");
        restart("c", "b", "a");
        clients.createTopic("alarms", 2);

        assertThat(described()).isEqualTo(Map.of("a", "[alarms-1, readings-0]", "b", "[readings-1]", "c", "[alarms-0]"));
        assertKept(IN_A, IN_B);
    }

    @Test
    @DisplayName("takes only the partitions of a folder offline that fails, and has their records again when it is back")
    void failsWhileRunning() throws Exception {
        fill("a", "b");
        Files.move(folder.resolve("b/meta.properties"), folder.resolve("away"));
        awaitOffline(-1);
        clients.createTopic("alarms", 1);
        assertThat(described()).isEqualTo(Map.of("a", "[alarms-0, readings-0]", "b", "KafkaStorageException"));
        assertKept(IN_A);

        Files.move(folder.resolve("away"), folder.resolve("b/meta.properties"));
        restart("a", "b");
        assertKept(IN_A, IN_B);
    }

    @Test
    @DisplayName("does not replace a folder that is missing, empty or not in log.dirs, until lost.directory.ids names it")
    void missingAtStart() throws Exception {
        fill("a", "b");
        stop();
        Files.move(folder.resolve("b"), folder.resolve("away"));
        restart("a");
        awaitOffline(-1);
        restart("a", "b");
        assertThat(folder.resolve("b")).doesNotExist();
        Files.createDirectory(folder.resolve("b"));
        restart("a", "b");
        awaitOffline(-1);
        assertThat(folder.resolve("b")).isEmptyDirectory();

        settings.put("lost.directory.ids", idOf("away"));
        restart("a", "b");
        restart("a", "b", "away");
        assertThat(described()).isEqualTo(Map.of("a", "[readings-0]", "b", "[readings-1]", "away", "KafkaStorageException"));
        assertThat(clients.consumer().endOffsets(List.of(IN_A, IN_B))).isEqualTo(Map.of(IN_A, 1L, IN_B, 0L));
    }

    @Test
    @DisplayName("finds a log that was moved while it was stopped, and then forgets the folder; a request moves nothing")
    void movedByHand() throws Exception {
        fill("a", "b");
        assertThat(move(IN_B, "b").get()).isNull();
        assertThatThrownBy(move(IN_B, "a")::get).hasCauseInstanceOf(UnsupportedVersionException.class);
        assertThatThrownBy(move(IN_B, "c")::get).hasCauseInstanceOf(LogDirNotFoundException.class);
        stop();
        Files.move(folder.resolve("b/readings-1"), folder.resolve("a/readings-1"));

        restart("a");
        assertThat(described()).isEqualTo(Map.of("a", "[readings-0, readings-1]"));
        assertKept(IN_A, IN_B);
    }

    @Test
    @DisplayName("lets another broker lead, with ZooKeeper, and copies the records to the folder that replaces a lost one")
    void withZooKeeper() throws Exception {
        settings.putAll(Map.of("coordination", "zookeeper", "zookeeper.connect", TemporaryZooKeeper.newPlace()));
        try (var second = start(2, "second")) {
            restart("a", "b");
            clients.createTopic("readings", 2, List.of(1, 2));
            send(IN_A, IN_B);
            settings.put("lost.directory.ids", idOf("b"));
            Files.delete(folder.resolve("b/meta.properties"));
            awaitOffline(2);
            assertThat(clients.leader("readings", 0)).isEqualTo(1);

            restart("a", "c");
            await().atMost(PATIENCE).until(() -> clients.inSyncReplicas("readings", 0).size() == 2
                    && clients.inSyncReplicas("readings", 1).size() == 2);
        }
        assertKept(IN_A, IN_B);
    }

    @Test
    @DisplayName("lets an offline replica move to another broker, but makes no second log if it is moved back")
    void reassigned() throws Exception {
        settings.putAll(Map.of("coordination", "zookeeper", "zookeeper.connect", TemporaryZooKeeper.newPlace()));
        try (var second = start(2, "second")) {
            restart("a", "b");
            clients.createTopic("readings", 2, List.of(2, 1));
            await().atMost(PATIENCE).until(() -> Files.exists(folder.resolve("b/readings-1")));
            Files.delete(folder.resolve("b/meta.properties"));
            awaitOffline(2);

            for (var replicas : List.of(List.of(2), List.of(2, 1))) {
                var target = Optional.of(new NewPartitionReassignment(replicas));
                clients.admin().alterPartitionReassignments(Map.of(IN_B, target)).all().get();
            }
            awaitOffline(2);
            assertThat(folder.resolve("a/readings-1")).doesNotExist();
            stop();
        }
    }

    @Test
    @DisplayName("puts the replica that a move adds where a request after the start of the move wants it")
    void requestedAfterMove() throws Exception {
        settings.putAll(Map.of("coordination", "zookeeper", "zookeeper.connect", TemporaryZooKeeper.newPlace()));
        try (var second = start(2, "second")) {
            restart("a", "b");
            var partition = MovingPartition.create(clients, "readings", List.of(2));
            send(IN_A);

            partition.move(List.of(1));
            await().atMost(PATIENCE).ignoreExceptionsMatching(e -> e.getCause() instanceof ReplicaNotAvailableException)
                    .until(() -> move(IN_A, "b").get() == null);

            await().atMost(PATIENCE).until(() -> partition.replicas().equals(List.of(1)));
            assertThat(described()).isEqualTo(Map.of("a", "[]", "b", "[readings-0]"));
            assertKept(IN_A);
            stop();
        }
    }

    @Test
    @DisplayName("remembers the directory that was requested for a partition that does not exist yet")
    void requestedBefore() throws Exception {
        restart("a", "b");
        assertThatThrownBy(move(IN_A, "b")::get).hasCauseInstanceOf(ReplicaNotAvailableException.class);

        clients.createTopic("readings", 2);

        assertThat(described()).isEqualTo(Map.of("a", "[readings-1]", "b", "[readings-0]"));
    }

    private void fill(String... directories) throws Exception {
        restart(directories);
        clients.createTopic("readings", 2);
        send(IN_A, IN_B);
    }

    private void send(TopicPartition... partitions) throws Exception {
        for (var each : partitions) {
            clients.producer().send(new ProducerRecord<>(each.topic(), each.partition(), null, "in " + each)).get();
        }
    }

    private void assertKept(TopicPartition... partitions) {
        for (var each : partitions) {
            assertThat(clients.read(each, 1)).extracting(ConsumerRecord::value).containsExactly("in " + each);
        }
    }

    /** Waits until clients are told that the replica in the folder b is offline, and which broker leads instead. */
    private void awaitOffline(int leader) {
        var consumer = clients.consumer();
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(consumer.listTopics().get("readings"))
                .filteredOn(partition -> partition.offlineReplicas().length > 0).singleElement().asString()
                .contains("partition = 1, leader = " + (leader < 0 ? "none" : leader), "offlineReplicas = [1]"));
    }

    /** Returns the partitions or the error of each folder of broker 1. */
    private Map<String, String> described() throws Exception {
        var described = new TreeMap<String, String>();
        clients.admin().describeLogDirs(List.of(1)).allDescriptions().get().get(1).forEach((path, directory) ->
                described.put(Path.of(path).getFileName().toString(), directory.error() != null
                        ? directory.error().getClass().getSimpleName()
                        : directory.replicaInfos().keySet().stream().map(Object::toString).sorted().toList().toString()));
        return described;
    }

    private Future<Void> move(TopicPartition partition, String directory) throws IOException {
        var replica = new TopicPartitionReplica(partition.topic(), partition.partition(), 1);
        return clients.admin().alterReplicaLogDirs(Map.of(replica, folder.resolve(directory).toString())).all();
    }

    private String idOf(String directory) throws IOException {
        return Files.readString(folder.resolve(directory).resolve("meta.properties")).split("directory.id=")[1].strip();
    }

    private void restart(String... directories) throws IOException {
        stop();
        broker = start(1, directories);
        clients = Clients.of("127.0.0.1:" + broker.port());
    }

    private EmbeddedBroker start(int id, String... directories) throws IOException {
        settings.put("node.id", Integer.toString(id));
        settings.put("log.dirs", Stream.of(directories).map(name -> folder.resolve(name).toString()).collect(joining(",")));
        return EmbeddedBroker.start(BrokerConfig.of(settings));
    }
}
