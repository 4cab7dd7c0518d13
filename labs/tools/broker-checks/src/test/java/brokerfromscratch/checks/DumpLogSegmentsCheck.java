package brokerfromscratch.checks;

import static brokerfromscratch.testkit.ClusterKind.PROCESS;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.testkit.ApacheCluster;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.MiniBrokerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Needs Apache Kafka's jars: {@code mvn verify -pl labs/tools/broker-checks -am -Papache-tools -Dapache.kafka.libs=FOLDER}. */
@MiniBrokerOnly("here Kafka's own tool judges our files")
@Tag("needs-apache")
@ClusterTest(on = PROCESS, settings = {"offsets.topic.num.partitions=1", "transaction.state.log.num.partitions=1"})
@DisplayName("Apache Kafka's DumpLogSegments")
class DumpLogSegmentsCheck {
    private static final int RECORDS = 3_000;

    private Path partition;

    /** Three thousand readings in two segments, closed cleanly. */
    @BeforeEach
    void givenAPartition(Cluster cluster, Clients clients) throws Exception {
        partition = cluster.dataOf(cluster.onlyBroker()).resolve("dumped-0");
        if (Files.exists(partition)) {
            return;
        }
        produce("dumped", clients);
        cluster.restart(cluster.onlyBroker());
    }

    /** All are acknowledged when this returns. */
    private static void produce(String topic, Clients clients) throws Exception {
        clients.createTopic(topic, 1, Map.of("segment.bytes", "1048576", "index.interval.bytes", "200"));
        var producer = clients.producer(Map.of("batch.size", 4_000));
        for (int i = 0; i < RECORDS; i++) {
            producer.send(new ProducerRecord<>(topic, 0, 1_000_000L + i, "sensor-" + i % 7, i + "-" + "x".repeat(400)));
        }
        producer.flush();
    }

    @Test
    @DisplayName("reads all that was acknowledged when the broker was killed, and sane indexes once it has recovered")
    void readsWhatAKilledBrokerLeft(Cluster cluster, Clients clients) throws Exception {
        produce("killed", clients);
        cluster.kill(cluster.onlyBroker());
        partition = cluster.dataOf(cluster.onlyBroker()).resolve("killed-0");
        readsRecords();

        cluster.restart(cluster.onlyBroker());      // recovers
        cluster.restart(cluster.onlyBroker());      // stops cleanly, so that the indexes are written
        readsRecords();
        readsOffsetIndexes();
        readsTimeIndexes();
    }

    @Test
    @DisplayName("reads every record of our .log files")
    void readsRecords() throws Exception {
        var records = new ArrayList<String>();
        for (var log : files(".log")) {
            var lines = dump(log, "--print-data-log", "--deep-iteration");
            lines.stream().filter(line -> line.contains("payload: ")).forEach(records::add);
        }
        assertThat(records).hasSize(RECORDS);
        assertThat(records.get(RECORDS - 1))
                .contains("offset: 2999 ", "CreateTime: 1002999 ", "key: sensor-3", "payload: 2999-x");
    }

    @Test
    @DisplayName("finds our .index files sane, and each entry right")
    void readsOffsetIndexes() throws Exception {
        for (var index : files(".index")) {
            assertThat(dump(index, "--index-sanity-check")).anyMatch(line -> line.contains("passed sanity check"));
            assertThat(dump(index)).noneMatch(line -> line.contains("Mismatches") || line.contains("Error"));
        }
    }

    @Test
    @DisplayName("finds our .timeindex files sane, and each entry right")
    void readsTimeIndexes() throws Exception {
        for (var index : files(".timeindex")) {
            assertThat(dump(index, "--index-sanity-check")).anyMatch(line -> line.contains("passed sanity check"));
            assertThat(dump(index)).noneMatch(line -> line.matches(".*(mismatch|out of order|Error).*"));
        }
    }

    @Test
    @DisplayName("reads committed offsets and the members of groups")
    void readsOffsetsAndGroups(Cluster cluster, Clients clients) throws Exception {
        var consumer = clients.consumer(Map.of("group.id", "readers", "auto.offset.reset", "earliest"));
        consumer.subscribe(List.of("dumped"));
        Clients.next(consumer, RECORDS);
        consumer.commitSync();

        partition = cluster.dataOf(cluster.onlyBroker()).resolve("__consumer_offsets-0");
        var records = dump(files(".log").get(0), "--offsets-decoder");

        assertThat(records).anyMatch(line -> line.contains("\"group\":\"readers\"") && line.contains("\"offset\":" + RECORDS));
        assertThat(records).anyMatch(line -> line.contains("\"subscription\":{\"topics\":[\"dumped\"]"));
    }

    @Test
    @DisplayName("reads the states of transactions, and their markers")
    void transactions(Cluster cluster, Clients clients) throws Exception {
        clients.createTopic("bills", 1);
        var producer = clients.producer(Map.of("transactional.id", "billing"));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("bills", "one"));
        producer.commitTransaction();

        partition = cluster.dataOf(cluster.onlyBroker()).resolve("__transaction_state-0");
        assertThat(dump(files(".log").get(0), "--transaction-log-decoder"))
                .anyMatch(line -> line.matches(".*\"billing\".*\"PrepareCommit\".*\"bills\".*"));
        partition = partition.resolveSibling("bills-0");
        assertThat(dump(files(".log").get(0), "--print-data-log")).anyMatch(line -> line.contains("endTxnMarker: COMMIT"));
    }

    private List<Path> files(String ending) throws IOException {
        try (var files = Files.list(partition)) {
            var found = files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
            assertThat(found).as("%s files in %s", ending, partition).isNotEmpty();
            return found;
        }
    }

    private static List<String> dump(Path file, String... options) throws Exception {
        var command = Processes.java("-cp", ApacheCluster.classPath(),
                "org.apache.kafka.tools.DumpLogSegments", "--files", file.toString());
        command.addAll(List.of(options));
        var tool = Processes.run(command);
        assertThat(tool.exitCode()).as("exit code; it said: %s", tool.output()).isZero();
        return tool.output().lines().toList();
    }
}
