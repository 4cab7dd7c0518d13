package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.testkit.ApacheCluster;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterKind;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.MiniBrokerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import wordcount.WordCountApplication;

/** Needs Apache Kafka's jars: {@code mvn verify -pl labs/tools/broker-checks -am -Papache-tools -Dapache.kafka.libs=FOLDER}. */
@MiniBrokerOnly("needs a cluster of three")
@Tag("needs-apache")
@ClusterTest(on = ClusterKind.THREE_PROCESSES, settings = {"group.initial.rebalance.delay.ms=0",
    "offsets.topic.num.partitions=3", "transaction.state.log.num.partitions=3"})
@DisplayName("While it and each of the brokers are killed in turn,")
class ExactlyOnceKillsCheck {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int RECORDS = 8_000;

    @TempDir
    private Path folder;

    @Test
    @Timeout(900)
    @DisplayName("Kafka's TransactionalMessageCopier copies each record once and in order")
    void copier(Cluster cluster, Clients clients) throws Exception {
        var values = IntStream.range(0, RECORDS).mapToObj(Integer::toString).toList();
        fill(clients, "originals", "copies", values);
        // A new copier waits up to 60 s for stable offsets before it fences the old one, whose transaction must time out earlier.
        var copier = java(ApacheCluster.classPath(), "org.apache.kafka.tools.TransactionalMessageCopier --input-topic originals"
                + " --input-partition 0 --output-topic copies --consumer-group copier --transactional-id copier"
                + " --transaction-size 20 --transaction-timeout 15000 --enable-random-aborts --broker-list "
                + cluster.bootstrapServers());

        assertThat(runWithKills(cluster, copier, "copies", new StringDeserializer())).isEqualTo(values);
    }

    @Test
    @Timeout(900)
    @DisplayName("Kafka Streams with exactly_once_v2 counts each word once")
    void streams(Cluster cluster, Clients clients) throws Exception {
        fill(clients, WordCountApplication.INPUT, WordCountApplication.OUTPUT, Collections.nCopies(RECORDS, "word"));
        var wordCount = java(System.getProperty("java.class.path"), "wordcount.WordCountApplication " + cluster.bootstrapServers()
                + " processing.guarantee=exactly_once_v2 statestore.cache.max.bytes=0 commit.interval.ms=1 max.poll.records=40"
                + " session.timeout.ms=6000 heartbeat.interval.ms=1000 transaction.timeout.ms=20000");

        assertThat(runWithKills(cluster, wordCount, WordCountApplication.OUTPUT, new LongDeserializer()))
                .isEqualTo(LongStream.rangeClosed(1, RECORDS).boxed().toList());
    }

    private static void fill(Clients clients, String input, String output, List<String> values) throws Exception {
        clients.createTopic(input, 1);
        clients.createTopic(output, 1);
        var producer = clients.producer();
        values.forEach(value -> producer.send(new ProducerRecord<>(input, value)));
        producer.flush();
    }

    private ProcessBuilder java(String classPath, String words) {
        var command = Processes.java("-Djava.io.tmpdir=" + folder, "-cp", classPath);
        command.addAll(List.of(words.split(" ")));
        return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(folder.resolve("output").toFile());
    }

    /** Returns what a read-committed consumer gets meanwhile. The program must make progress after each kill. */
    private <V> List<V> runWithKills(Cluster cluster, ProcessBuilder program, String output, Deserializer<V> format)
            throws Exception {
        var values = new ArrayList<V>();
        var process = program.start();
        try (var consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", cluster.bootstrapServers(),
                "isolation.level", "read_committed", "auto.offset.reset", "earliest"), new StringDeserializer(), format)) {
            consumer.assign(List.of(new TopicPartition(output, 0)));
            for (var broker : cluster.brokerIds()) {
                read(consumer, values, values.size() + RECORDS / 20);
                cluster.kill(broker);
                read(consumer, values, values.size() + RECORDS / 20);
                process.destroyForcibly().waitFor();
                cluster.restart(broker);
                process = program.start();
            }
            read(consumer, values, RECORDS);
        } finally {
            process.destroyForcibly().waitFor();
        }
        return values;
    }

    private <V> void read(Consumer<String, V> consumer, List<V> values, int count) throws IOException {
        for (var end = Instant.now().plus(PATIENCE); values.size() < count && Instant.now().isBefore(end); ) {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
        }
        var printed = Files.readString(folder.resolve("output"));
        assertThat(values.size()).as("records; the program printed: %s", printed.substring(Math.max(0, printed.length() - 3_000)))
                .isGreaterThanOrEqualTo(count);
    }
}
