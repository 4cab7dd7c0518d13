package minibroker.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("Each wait and helper")
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
class HelpersDuringFaultsTest {
    private static final Duration ONE_LOOK = Duration.ZERO;

    @WithCluster(brokers = 3, topics = "orders", security = "SASL_PLAINTEXT", users = "shop=secret",
        settings = "sasl.enabled.mechanisms=PLAIN")
    private static final class Three {}

    /** @param healthy a broker that the fault spares */
    private record Trouble(String name, int healthy, Consumer<TestCluster> begin) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** Any of the three can be the controller, so each of them is cut off once, and each link is cut once. */
    static Stream<Trouble> troubles() {
        var ofRequests = new Trouble("requests fail", 2, cluster -> Stream.of("Metadata", "Fetch", "ListOffsets", "CreateTopics")
            .forEach(kind -> cluster.next(1_000, kind).loseResponse().optional()));
        var cuts = Stream.of(1, 2, 3).flatMap(id -> {
            int next = id % 3 + 1;
            int third = next % 3 + 1;
            return Stream.of(new Trouble(id + " and " + next + " are cut", third, cluster -> cluster.cut(id, next)),
                new Trouble(id + " is cut off", next, cluster -> List.of(next, third).forEach(other -> cluster.cut(id, other))));
        });
        return Stream.concat(cuts, Stream.of(ofRequests, new Trouble("1 is killed", 2, cluster -> cluster.kill(1)),
            new Trouble("1 is stopped", 2, cluster -> cluster.stop(1)),
            new Trouble("1 is paused", 2, cluster -> cluster.pause(1))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("troubles")
    @DisplayName("works during a fault")
    void works(Trouble trouble) throws Exception {
        try (var cluster = Clusters.start(Three.class)) {
            cluster.moveLeader("orders", 0, 1);
            send(cluster, "old");
            cluster.beginTest();
            send(cluster, "new");
            commit(cluster, Map.of("behind", 1, "done", 2));
            trouble.begin().accept(cluster);

            cluster.createTopic("invoices", 3);
            assertThat(cluster.awaitRecords("invoices", 0)).isEmpty();
            assertThat(cluster.awaitRecords("orders", 2)).containsExactly("old", "new");
            cluster.moveLeader("orders", 0, trouble.healthy());
            assertThat(cluster.leader("orders", 0)).isEqualTo(trouble.healthy());
            assertThat(cluster.awaitNewRecords("orders", 1)).extracting(StoredRecord::valueText).containsExactly("new");
            assertThat(cluster.coordinator("done")).isIn(cluster.brokerIds());
            cluster.awaitNoLag("done");
            assertThatThrownBy(() -> cluster.awaitNoLag("behind", ONE_LOOK)).hasMessageContaining("has not caught up");
            cluster.allow("shop READ topic prices");
            cluster.deny("shop WRITE topic invoices");
            cluster.beginTest();

            cluster.repair();
            send(cluster, "repaired");
            assertThat(cluster.awaitRecords("orders", 3)).containsExactly("old", "new", "repaired");
        }
    }

    @Test
    @DisplayName("knows of a record that only the leader has")
    void notReplicated() throws Exception {
        try (var cluster = Clusters.start(Three.class)) {
            cluster.moveLeader("orders", 0, cluster.coordinator("done"));
            commit(cluster, Map.of("done", 0));
            var leader = cluster.leader("orders", 0);
            try (var producer = producer(cluster, "1")) {
                producer.send(new ProducerRecord<>("orders", "first")).get();
                commit(cluster, Map.of("done", 1));
                cluster.awaitNoLag("done");
                cluster.brokerIds().stream().filter(id -> id != leader).forEach(cluster::pause);
                producer.send(new ProducerRecord<>("orders", "second")).get();
            }

            assertThatThrownBy(() -> cluster.awaitNoLag("done", ONE_LOOK)).hasMessageContaining("has not caught up");
        }
    }

    private static void send(TestCluster cluster, String value) throws Exception {
        try (var producer = producer(cluster, "all")) {
            producer.send(new ProducerRecord<>("orders", value)).get();
        }
    }

    private static KafkaProducer<String, String> producer(TestCluster cluster, String acks) {
        var settings = cluster.producerSettings();
        settings.put("acks", acks);
        return new KafkaProducer<>(settings);
    }

    private static void commit(TestCluster cluster, Map<String, Integer> offsets) throws Exception {
        try (var admin = Admin.create(cluster.adminSettings())) {
            for (var group : offsets.keySet()) {
                admin.alterConsumerGroupOffsets(group,
                    Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(offsets.get(group)))).all().get();
            }
        }
    }
}
