package minibroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import minibroker.controller.Recoveries;
import minibroker.idempotence.ProducerIdsRecord;
import minibroker.log.AtomicFile;
import minibroker.log.DirectoryContents;
import minibroker.log.LogDirectory;
import minibroker.log.LogReader;
import minibroker.runtime.DirectoryStorage;
import minibroker.runtime.Storage;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import minibroker.simulator.SimulationFailure;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The archives in {@code old-data} are data directories that brokers of the commits 4ae6f3a and 87c3dfb have written for Kafka's
 * clients: topics of which one was deleted, changed settings, idempotent producers, all codecs, and the offsets of a group (only
 * 87c3dfb). The first broker was stopped, started and killed, the second one was stopped, and the cluster was killed.
 *
 * <p>The archives {@code a9ecf20b} (version 2) and {@code version-3} have the same transactions in "alarms" and in the compacted
 * "states": 20 short ones, of which every second was aborted, an aborted one over several segments, and an open one of "west".
 *
 * <p>In {@code version-5-cluster}, broker 1 has 20 records of "t". An unclean election has chosen broker 2, which had 10 of them.
 * In {@code ce038996-cluster}, all brokers have the numbers 1 to 20 in "t". Broker 3 was stopped, and the others were killed.
 *
 * <p>In {@code 73dbf8c2} (release 6) and {@code version-7}, each topic was written with these three segments. In the first
 * archive, the middle one of "emptied" and "removed" was then lost, and release 6 has aborted all three transactions there.
 *
 * <pre>
 *   | A: aborted, B: committed, C: first half | 1, 2, 3, B commits, A aborts | C: second half, C commits |
 * </pre>
 */
@DisplayName("A data directory of an older version")
class OldDataTest {
    private static final long PATIENCE_MS = 60_000;
    private static final Map<String, String> ALONE = Map.of("listeners", "PLAINTEXT://127.0.0.1:9092");

    private final AtomicReference<Broker> ready = new AtomicReference<>();

    @ParameterizedTest
    @ValueSource(strings = {"4ae6f3a", "87c3dfb"})
    @DisplayName("opens with all topics, settings, producer ids and records")
    void opens(String version) throws IOException {
        var simulation = new Simulation(1);
        var node = nodeWith(version, "", simulation);
        assertThat(start(node, 1, ALONE, simulation)).isTrue();
        assertComplete(ready.get());
        assertThat(text(node, "meta.properties")).startsWith("version=3\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"4ae6f3a", "87c3dfb", "a9ecf20b", "version-3"})
    @DisplayName("opens with all logs if log.dirs names a new directory before it")
    void getsAnotherDirectory(String version) throws IOException {
        var simulation = new Simulation(1);
        var node = simulation.addNode("node");
        var old = node.addDisk();
        unpack(version, "", old);

        assertThat(start(node, 1, ALONE, simulation)).isTrue();
        assertThat(ready.get().partitions().logs().directories()).extracting(LogDirectory::storage)
                .containsExactly(old, node.disk());
        assertThat(ready.get().partitions().all()).isNotEmpty()
                .allMatch(hosted -> old.exists(hosted.partition().topicPartition().toString()) && hosted.log() != null);
        assertThat(new DirectoryContents(node.disk()).logs()).isEmpty();
    }

    @Test
    @DisplayName("opens on the three brokers of a cluster")
    void opensInCluster() throws IOException {
        var simulation = new Simulation(1);
        var brokers = new ArrayList<AtomicReference<Broker>>();
        for (int id = 1; id <= 3; id++) {
            brokers.add(bootVoter(nodeWith("87c3dfb-cluster", id + "/", simulation), id));
        }
        assertThat(simulation.runUntil(() -> brokers.stream().allMatch(broker -> broker.get() != null), PATIENCE_MS)).isTrue();
        for (var broker : brokers) {
            assertComplete(broker.get());
        }
    }

    @Test
    @DisplayName("votes without waiting for the third node, and has its records on all of them")
    void keepsVoting() throws IOException {
        var simulation = new Simulation(1);
        var first = bootVoter(nodeWith("ce038996-cluster", "1/", simulation), 1);
        var second = bootVoter(nodeWith("ce038996-cluster", "2/", simulation), 2);
        assertThat(simulation.runUntil(() -> first.get() != null, PATIENCE_MS)).isTrue();

        var third = bootVoter(nodeWith("ce038996-cluster", "3/", simulation), 3);
        simulation.runFor(20_000);

        assertThat(List.of(first, second, third)).allSatisfy(broker -> assertThat(broker.get().partitions().all())
                .extracting(hosted -> hosted.log().offsets().highWatermark()).containsExactly(20L));
    }

    @Test
    @DisplayName("remembers its clean stop and an unclean election, so a replica that returns keeps what it cuts off")
    void remembersRecovery() throws IOException {
        var simulation = new Simulation(1);
        var returning = nodeWith("version-5-cluster", "1/", simulation);
        var leader = bootVoter(nodeWith("version-5-cluster", "2/", simulation), 2);
        bootVoter(nodeWith("version-5-cluster", "3/", simulation), 3);
        assertThat(simulation.runUntil(() -> leader.get() != null, PATIENCE_MS)).isTrue();
        var directory = leader.get().partitions().logs().directories().iterator().next();
        assertThat(List.of(directory.isOlderThan(1), directory.isOlderThan(2))).containsExactly(false, true);
        var image = leader.get().image();
        assertThat(Recoveries.lastEpoch(image, image.topic("t").orElseThrow().id(), 0)).isPositive();

        bootVoter(returning, 1);
        assertThat(simulation.runUntil(() -> returning.disk().exists("cut-records/t-0"), PATIENCE_MS)).isTrue();
        assertThat(returning.disk().list("cut-records/t-0")).singleElement().asString().matches("0{18}10\\.\\d+\\.log");
    }

    @Test
    @DisplayName("opens with the committed offsets of its groups")
    void keepsOffsets(@TempDir Path folder) throws Exception {
        unpack("87c3dfb", "", new DirectoryStorage(folder));
        var config = BrokerConfig.of(Map.of("node.id", "1", "listeners", "PLAINTEXT://127.0.0.1:0",
                "log.dirs", folder.toString(), "offsets.retention.minutes", "100000000"));
        try (var broker = EmbeddedBroker.start(config);
                var admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + broker.port()))) {
            assertThat(admin.listConsumerGroupOffsets("dashboard").partitionsToOffsetAndMetadata().get()).isEqualTo(Map.of(
                    new TopicPartition("readings", 0), new OffsetAndMetadata(7),
                    new TopicPartition("readings", 2), new OffsetAndMetadata(12, "half")));
        }
    }

    @Test
    @DisplayName("gets transactions in its old topics")
    void getsTransactions(@TempDir Path folder) throws Exception {
        unpack("87c3dfb", "", new DirectoryStorage(folder));
        var config = BrokerConfig.of(Map.of("node.id", "1", "listeners", "PLAINTEXT://127.0.0.1:0",
                "log.dirs", folder.toString(), "transaction.state.log.num.partitions", "1"));
        var partition = new TopicPartition("readings", 0);
        try (var broker = EmbeddedBroker.start(config)) {
            var settings = Map.<String, Object>of("bootstrap.servers", "127.0.0.1:" + broker.port(),
                    "transactional.id", "billing", "group.id", "dashboard", "isolation.level", "read_committed");
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("readings", 0, "key", "new")).get();
                producer.sendOffsetsToTransaction(Map.of(partition, new OffsetAndMetadata(8)), consumer.groupMetadata());
                assertThat(consumer.endOffsets(List.of(partition))).containsEntry(partition, 20L);
                producer.commitTransaction();
                assertThat(consumer.committed(Set.of(partition))).containsEntry(partition, new OffsetAndMetadata(8));
                assertThat(consumer.endOffsets(List.of(partition))).containsEntry(partition, 22L);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a9ecf20b", "version-3"})
    @DisplayName("keeps its open transaction, and has each aborted one in one file")
    void keepsTransactions(String archive) throws IOException {
        var simulation = new Simulation(1);
        var node = nodeWith(archive, "", simulation);
        assertThat(start(node, 1, ALONE, simulation)).isTrue();
        var broker = ready.get();
        var log = broker.partitions().find(broker.image().partition("alarms", 0).orElseThrow()).orElseThrow().log();
        assertThat(log.offsets().lastStableOffset()).isEqualTo(36);
        assertThat(log.abortedBetween(0, Long.MAX_VALUE)).hasSize(11).doesNotHaveDuplicates();
        assertThat(node.disk().list("alarms-0")).noneMatch(name -> name.endsWith(".aborted"));
        assertThat(text(node, "meta.properties")).startsWith("version=3\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a9ecf20b", "version-3"})
    @DisplayName("still hides its aborted records from a consumer")
    void hidesAborted(String archive, @TempDir Path folder) throws Exception {
        unpack(archive, "", new DirectoryStorage(folder));
        var config = BrokerConfig.of(Map.of("node.id", "1", "listeners", "PLAINTEXT://127.0.0.1:0",
                "log.dirs", folder.toString(), "transaction.state.log.num.partitions", "1"));
        try (var broker = EmbeddedBroker.start(config)) {
            var settings = Map.<String, Object>of("bootstrap.servers", "127.0.0.1:" + broker.port(), "transactional.id", "west",
                    "isolation.level", "read_committed", "auto.offset.reset", "earliest", "fetch.max.wait.ms", 10);
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                producer.initTransactions();                   // aborts the open transaction
                var committed = IntStream.range(0, 10).mapToObj(i -> "committed " + 2 * i).toList();
                assertThat(readUpTo(46, new TopicPartition("alarms", 0), consumer)).isEqualTo(committed);
                assertThat(readUpTo(46, new TopicPartition("states", 0), consumer)).isEqualTo(committed);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"73dbf8c2 | sound | committed, first half, 1, 2, 3, second half",
        "73dbf8c2 | emptied | committed, first half, second half", "73dbf8c2 | removed | second half",
        "version-7 | sound | committed, first half, 1, 2, 3, second half"})
    @DisplayName("shows no aborted record, even if release 6 has repaired it")
    void wasRepaired(String archive, String topic, String expected, @TempDir Path folder) throws IOException {
        unpack(archive, "", new DirectoryStorage(folder));

        assertThat(readCommitted(folder, topic)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"73dbf8c2, __transaction_state-0", "version-7, __transaction_state-0",
        "73dbf8c2, sound-0/00000000000000000003.aborts", "version-7, sound-0/00000000000000000003.aborts"})
    @DisplayName("gets back the markers of a lost segment, from either its file of aborts or the coordinator's log")
    void isRepaired(String archive, String alsoLost, @TempDir Path folder) throws IOException {
        var storage = new DirectoryStorage(folder);
        unpack(archive, "", storage);
        storage.delete("sound-0/00000000000000000003.log");
        storage.delete(alsoLost);

        assertThat(readCommitted(folder, "sound")).isEqualTo("committed, first half, second half");
    }

    @ParameterizedTest
    @ValueSource(strings = {"73dbf8c2", "version-7"})
    @DisplayName("has only those transactions aborted that ended in a lost segment, if no file shows their outcome")
    void outcomeIsLost(String archive, @TempDir Path folder) throws IOException {
        var storage = new DirectoryStorage(folder);
        unpack(archive, "", storage);
        storage.delete("sound-0/00000000000000000003.log");
        storage.delete("sound-0/00000000000000000003.aborts");
        storage.delete("__transaction_state-0");

        assertThat(readCommitted(folder, "sound")).isEqualTo("first half, second half");
    }

    private static String readCommitted(Path folder, String topic) throws IOException {
        var config = Map.of("node.id", "1", "listeners", "PLAINTEXT://127.0.0.1:0", "log.dirs", folder.toString());
        try (var broker = EmbeddedBroker.start(BrokerConfig.of(config))) {
            var settings = Map.<String, Object>of("bootstrap.servers", "127.0.0.1:" + broker.port(),
                    "isolation.level", "read_committed", "auto.offset.reset", "earliest", "fetch.max.wait.ms", 10);
            try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                return String.join(", ", readUpTo(10, new TopicPartition(topic, 0), consumer));
            }
        }
    }

    private static List<String> readUpTo(long endOffset, TopicPartition partition, KafkaConsumer<String, String> consumer) {
        consumer.assign(List.of(partition));
        var values = new ArrayList<String>();
        for (int polls = 0; polls < PATIENCE_MS / 50 && consumer.position(partition) < endOffset; polls++) {
            consumer.poll(Duration.ofMillis(50)).forEach(record -> values.add(record.value()));
        }
        assertThat(consumer.position(partition)).isEqualTo(endOffset);
        return values;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DisplayName("opens after a kill or a power loss at any step of the first start")
    @Tag("long")
    void survivesCrashes(boolean powerLoss) throws IOException {
        var crashed = true;
        for (int operation = 1; crashed; operation++) {
            var simulation = new Simulation(operation);
            var node = nodeWith("4ae6f3a", "", simulation);
            if (powerLoss) {
                node.losePowerAtDiskOperation(operation);
            } else {
                node.killAtDiskOperation(operation);
            }
            crashed = !start(node, 1, ALONE, simulation);
            assertThat(crashed || operation > 20).as("crashes at operation %d", operation).isTrue();
            assertThat(!crashed || start(node, 1, ALONE, simulation)).as("starts after crash %d", operation).isTrue();
            assertComplete(ready.get());
        }
    }

    @Test
    @DisplayName("opens when there is room again, if the disk was full at any step of the first start")
    void survivesFullDisk() throws IOException {
        var started = false;
        for (int room = 0; !started; room += 50) {
            var simulation = new Simulation(room);
            var node = nodeWith("4ae6f3a", "", simulation);
            var disk = node.disk();
            disk.capacityBytes(disk.totalBytes() - disk.usableBytes() + room);
            started = start(node, 1, ALONE, simulation);
            disk.capacityBytes(1 << 30);
            assertThat(started || start(node, 1, ALONE, simulation)).as("starts after it had room for %d bytes", room).isTrue();
            assertComplete(ready.get());
        }
    }

    // ---- what must be there ----

    private static void assertComplete(Broker broker) throws IOException {
        var image = broker.image();
        assertThat(image.topics().keySet()).contains("readings", "compressed").doesNotContain("scratch");
        assertThat(image.topicConfig("readings")).isEqualTo(Map.of("retention.ms", "-1", "internal.segment.bytes", "500"));
        assertThat(image.topicConfig("compressed"))
                .isEqualTo(Map.of("retention.ms", "-1", "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "1.0"));
        assertThat(image.brokerConfig(1)).isEqualTo(Map.of("message.max.bytes", "500000"));
        assertThat(image.defaultBrokerConfig()).isEqualTo(Map.of("log.flush.interval.messages", "1000"));
        assertThat(image.part(ProducerIdsRecord.class).orElseThrow().nextProducerId()).isPositive();
        for (int partition = 0; partition < 3; partition++) {
            assertThat(values(broker, "readings", partition)).isEqualTo(sent("readings-" + partition, 20, "none"));
        }
        assertThat(values(broker, "compressed", 0)).isEqualTo(sent("compressed-0", 5, "gzip", "snappy", "lz4", "zstd"));
    }

    private static List<String> sent(String partition, int count, String... codecs) {
        return Stream.of(codecs).flatMap(codec -> IntStream.range(0, count).mapToObj(
                i -> "%s %d of %s".formatted(codec, i, partition))).toList();
    }

    private static List<String> values(Broker broker, String topic, int partition) throws IOException {
        var log = broker.partitions().find(broker.image().partition(topic, partition).orElseThrow()).orElseThrow().log();
        var values = new ArrayList<String>();
        var reader = new LogReader(log, 0, log.offsets().logEndOffset());
        while (reader.read(1 << 20, (batch, records) -> {
            assertThat(batch.isIdempotent()).isTrue();
            records.forEach(record -> values.add(StandardCharsets.UTF_8.decode(record.value()).toString()));
        })) {}
        return values;
    }

    // ---- brokers in virtual time ----

    private static SimNode nodeWith(String archive, String folder, Simulation simulation) throws IOException {
        var node = simulation.addNode("node" + folder.replace("/", ""));
        unpack(archive, folder, node.disk());
        return node;
    }

    private static void unpack(String archive, String folder, Storage storage) throws IOException {
        try (var zip = new ZipInputStream(OldDataTest.class.getResourceAsStream("/old-data/" + archive + ".zip"))) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().startsWith(folder)) {
                    write(storage, entry.getName().substring(folder.length()), zip.readAllBytes());
                }
            }
        }
    }

    private static void write(Storage storage, String name, byte[] bytes) throws IOException {
        var directory = name.substring(0, Math.max(0, name.lastIndexOf('/')));
        if (!directory.isEmpty()) {
            storage.createDirectory(directory);
        }
        var file = storage.open(name);
        file.append(ByteBuffer.wrap(bytes));
        file.force();
        file.release();
        storage.forceDirectory(directory);
        storage.forceDirectory("");
    }

    private static String text(SimNode node, String name) throws IOException {
        return new AtomicFile(node.disk(), name).read().orElseThrow();
    }

    /** Returns whether the broker is ready. Otherwise it has ended, because of a crash or a full disk. */
    private boolean start(SimNode node, int id, Map<String, String> settings, Simulation simulation) {
        ready.set(null);
        try {
            boot(node, id, settings, ready::set);
            simulation.runUntil(() -> ready.get() != null || !node.isUp(), PATIENCE_MS);
        } catch (SimulationFailure e) {
            assertThat(e).hasStackTraceContaining("No space left on device");
        }
        if (ready.get() == null) {
            node.kill();
        }
        return ready.get() != null;
    }

    /** Returns the place that gets the broker when it is ready. */
    private static AtomicReference<Broker> bootVoter(SimNode node, int id) {
        var broker = new AtomicReference<Broker>();
        boot(node, id, Map.of("listeners", "PLAINTEXT://10.0.0.%d:9092,CONTROLLER://10.0.0.%d:9093".formatted(id, id),
                "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "1@10.0.0.1:9093,2@10.0.0.2:9093,3@10.0.0.3:9093"), broker::set);
        return broker;
    }

    private static void boot(SimNode node, int id, Map<String, String> settings, Consumer<Broker> whenReady) {
        var all = new HashMap<>(settings);
        all.putAll(Map.of("node.id", Integer.toString(id), "log.dirs", "on-a-simulated-disk"));
        node.boot(running -> {
            try {
                Broker.start(running.env(), List.copyOf(running.disks()), running.loop(), BrokerConfig.of(all), whenReady);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
