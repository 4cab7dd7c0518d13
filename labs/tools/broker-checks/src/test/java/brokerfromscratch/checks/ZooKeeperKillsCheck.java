package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.brokers.NumberedWriter;
import brokerfromscratch.brokers.Pause;
import brokerfromscratch.brokers.WholeTopic;
import brokerfromscratch.brokers.zookeeper.ZooKeeperEnsemble;
import brokerfromscratch.brokers.zookeeper.ZooKeeperServer;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.zookeeper.SteppedClient;
import brokerfromscratch.testkit.zookeeper.TemporaryZooKeeper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import minibroker.zookeeper.Nodes;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Six processes, and each kind of failure once in each round, in random order. The pauses need signals. */
@Tag("by-name")
@EnabledIfSystemProperty(named = "zookeeper.rounds", matches = "\\d+")
@DisplayName("Three brokers and three ZooKeeper servers")
class ZooKeeperKillsCheck {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String TOPIC = "readings";
    private static final int PARTITIONS = 3;

    private enum Failure { BROKER, CONTROLLER, PAUSED_CONTROLLER, SERVER, PAUSED_SERVER, MAJORITY_AND_CONTROLLER, EVERYTHING }

    private NumberedWriter writer;
    private ZooKeeperEnsemble ensemble;
    private BrokerCluster cluster;
    private Clients clients;

    @BeforeEach
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
        System.out.println("data and logs: " + folder);
        var command = BrokerJar.of(Path.of(System.getProperty("mini-broker.jar")));
        ensemble = ZooKeeperEnsemble.in(folder, 3, 0, TemporaryZooKeeper.jar());
        cluster = BrokerCluster.withZooKeeper(folder, 0, BrokerJar.withOption("-XX:TieredStopAtLevel=1", command),
            ensemble.connect());
        ensemble.start();
        cluster.start();
        cluster.awaitAllBrokers();
        clients = Clients.of(cluster.bootstrapServers());
    }

    @AfterEach
    void stop() throws InterruptedException {
        killAll();
        clients.close();                        // this ends the writer, too
    }

    @Test
    @DisplayName("lose no acknowledged record, whichever of them are killed or paused")
    void loseNothing() throws Exception {
        var seed = Long.getLong("seed", System.nanoTime());
        System.out.println("the same order again: -Dseed=" + seed);
        var failures = new ArrayList<Failure>();
        IntStream.range(0, Integer.getInteger("zookeeper.rounds")).forEach(round -> failures.addAll(List.of(Failure.values())));
        Collections.shuffle(failures, new Random(seed));
        clients.createTopic(TOPIC, PARTITIONS);
        keepSending();
        var consumer = clients.consumer(Map.of("group.id", "monitor", "auto.offset.reset", "earliest"));
        consumer.subscribe(List.of(TOPIC));
        var read = new TreeSet<Integer>();

        for (var failure : failures) {
            System.out.println(failure);
            play(failure);
            awaitHealth();
            var expected = writer.acknowledgedFrom(0);
            await("the group reads on").atMost(PATIENCE).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(Integer.valueOf(record.value())));
                return read.containsAll(expected);
            });
        }
        assertAllStoredOnce();
    }

    private void keepSending() {
        var producer = clients.producer(Map.of("delivery.timeout.ms", 600_000, "max.block.ms", 600_000));
        writer = new NumberedWriter((number, callback) ->
            producer.send(new ProducerRecord<>(TOPIC, number % PARTITIONS, null, "" + number), callback));
        writer.start(Duration.ofMillis(50));
    }

    private void play(Failure failure) throws Exception {
        int id = await().atMost(PATIENCE).until(this::controllerId, found -> found > 0);
        var controller = cluster.broker(id);
        var leader = ensemble.servers().stream().filter(server -> server.mode().equals("leader")).findFirst().orElseThrow();
        switch (failure) {
            case BROKER -> cluster.broker(id % 3 + 1).kill();
            case CONTROLLER -> controller.kill();
            case SERVER -> leader.kill();
            case PAUSED_SERVER -> {
                var pause = Pause.of(leader.process());
                await().atMost(PATIENCE).until(() ->
                    ensemble.servers().stream().anyMatch(server -> server != leader && server.mode().equals("leader")));
                pause.end();
            }
            case PAUSED_CONTROLLER -> {
                var logged = Files.readString(controller.log()).length();
                controller.pause();
                awaitProgress();
                controller.resume();
                awaitLine(controller, logged, "the session with ZooKeeper has expired");
                assertThat(controllerId()).isNotEqualTo(id);
            }
            case MAJORITY_AND_CONTROLLER -> {
                var logged = Files.readString(controller.log()).length();
                ensemble.servers().subList(0, 2).forEach(ZooKeeperServer::kill);
                awaitLine(controller, logged, "A majority of them must run");
                awaitProgress();
                controller.kill();
                ensemble.servers().get(0).launch();
            }
            case EVERYTHING -> {
                killAll();
                ensemble.start();
                cluster.start();
            }
        }
        awaitProgress();
    }

    private int controllerId() {
        try (var shell = new SteppedClient(ensemble.connect())) {
            return Nodes.brokerIdIn(shell.read(Nodes.CONTROLLER));
        }
    }

    private static void awaitLine(Broker broker, int from, String text) {
        await(text).atMost(PATIENCE).until(() -> Files.readString(broker.log()).indexOf(text, from) >= 0);
    }

    /** Waits until each partition has acknowledged a record that was not sent yet. */
    private void awaitProgress() {
        var next = writer.sent();
        await("acknowledgements").atMost(PATIENCE)
            .until(() -> IntStream.range(next, next + PARTITIONS).allMatch(writer.acknowledgedFrom(next)::contains));
    }

    /** Starts what was killed, and waits until all replicas are in sync. */
    private void awaitHealth() throws Exception {
        for (var server : ensemble.servers()) {
            if (!server.process().isAlive()) {
                server.launch();
            }
            server.awaitReady();
        }
        for (var broker : cluster.brokers()) {
            if (!broker.isRunning()) {
                assertThat(broker.ended().get()).as("the exit code of a killed broker: %s", broker.lastWords(9)).isEqualTo(137);
                broker.start();
            }
        }
        IntStream.range(0, PARTITIONS).forEach(partition -> await("in sync").atMost(PATIENCE).ignoreExceptions()
            .until(() -> clients.inSyncReplicas(TOPIC, partition).size() == 3));
    }

    private void assertAllStoredOnce() {
        var expected = writer.acknowledgedFrom(0);
        var stored = new ArrayList<Integer>();
        var partitions = IntStream.range(0, PARTITIONS).mapToObj(partition -> new TopicPartition(TOPIC, partition)).toList();
        WholeTopic.read(clients.consumer(), partitions, PATIENCE, record -> stored.add(Integer.valueOf(record.value())));
        assertThat(stored).doesNotHaveDuplicates().containsAll(expected);
        System.out.println(expected.size() + " records were acknowledged, and each is stored once");
    }

    private void killAll() throws InterruptedException {
        ensemble.close();
        for (var broker : cluster.brokers()) {
            broker.kill();
        }
    }
}
