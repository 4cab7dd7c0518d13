package brokerfromscratch.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.ClusterPlan;
import brokerfromscratch.browser.Browser;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** All tests share three brokers. The one that stops two of them is the last. */
@Tag("long")
@DisplayName("An open feed of records shows the same as a new one")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RecordFeedTest {
    private static BrokerCluster cluster;
    private static Admin admin;
    private static Console console;

    @BeforeAll
    static void start() throws InterruptedException {
        cluster = ClusterPlan.threads(3).with(Map.of("log.cleaner.backoff.ms", "100", "transaction.state.log.num.partitions", "1",
            "unclean.leader.election.enable", "true")).start();
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
        console = new Console();
        console.connect(cluster.bootstrapServers(), Login.NONE);
    }

    @AfterAll
    static void stop() {
        console.close();
        admin.close(Duration.ZERO);
        cluster.close();
    }

    @Test
    @DisplayName("when transactions end")
    void transactions() throws Exception {
        create(new NewTopic("orders", 1, (short) 1));
        try (var feed = console.feed("orders"); var producer = producer(Map.of("transactional.id", "shop"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "a")).get();
            write("orders", 0, "b");
            awaitBoth(feed, "orders", "b OPEN", "a OPEN");

            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "c"));
            producer.commitTransaction();

            awaitBoth(feed, "orders", "c", "b", "a ABORTED");
        }
    }

    @Test
    @Tag("release")
    @DisplayName("when a partition is added, and when compaction removes a record without moving an offset")
    void compaction() throws Exception {
        create(new NewTopic("prices", 1, (short) 1).configs(Map.of("segment.ms", "1", "min.cleanable.dirty.ratio", "0")));
        try (var feed = console.feed("prices")) {
            write("prices", 0, "a1", "b1", "b2", "c1");
            awaitBoth(feed, "prices", "c1", "b2", "b1", "a1");
            admin.createPartitions(Map.of("prices", NewPartitions.increaseTo(2))).all().get();
            write("prices", 1, "d1");
            awaitBoth(feed, "prices", "d1", "c1", "b2", "b1", "a1");

            var compact = new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "prices"), List.of(compact)));

            awaitBoth(feed, "prices", "d1", "c1", "b2", "a1");
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    @DisplayName("when an unclean election truncates the log, and it grows past its old end before the feed looks again")
    void uncleanElection() throws Exception {
        create(new NewTopic("readings", Map.of(0, List.of(1, 2))).configs(Map.of("min.insync.replicas", "1")));
        try (var feed = console.feed("readings")) {
            write("readings", 0, "kept");
            cluster.stop(2);
            write("readings", 0, "lost");
            awaitBoth(feed, "readings", "lost", "kept");

            cluster.stop(1);
            cluster.restart(2);
            write("readings", 0, "new", "newer");

            awaitBoth(feed, "readings", "newer", "new", "kept");
        }
        assertThatThrownBy(() -> console.perform("elect", new Form(Map.of("topic", "readings")::get)));
        assertThat(console.view("readings").events()).as("events after an election that has failed")
            .noneMatch(event -> event.kind() == Events.Kind.CLICK);
    }

    private static void awaitBoth(RecordFeed open, String topic, String... expected) {
        try (var reloaded = console.feed(topic)) {
            Stream.of(open, reloaded).forEach(feed -> Browser.eventually(() -> assertThat(feed.read().lines())
                .map(line -> line.value().text() + (line.mark() == LogTail.Mark.COMMITTED ? "" : " " + line.mark()))
                .containsExactly(expected)));
        }
    }

    private static void create(NewTopic topic) throws Exception {
        admin.createTopics(List.of(topic)).all().get();
    }

    /** Writes each value in a batch of its own, with its first letter as the key. */
    private static void write(String topic, int partition, String... values) throws Exception {
        try (var producer = producer(Map.of("enable.idempotence", false, "metadata.max.age.ms", 200))) {
            for (var value : values) {
                producer.send(new ProducerRecord<>(topic, partition, value.substring(0, 1), value)).get();
            }
        }
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> more) {
        var settings = new HashMap<>(more);
        settings.put("bootstrap.servers", cluster.bootstrapServers());
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }
}
