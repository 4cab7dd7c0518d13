package minibroker.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import shop.Orders;

@DisplayName("Three brokers")
@Tag("long")          // each test waits for a timeout of the brokers
@WithCluster(brokers = 3)
class BrokerFaultsTest {
    TestCluster cluster;

    @Test
    @DisplayName("replace a leader that is paused, and take it back as a follower")
    void pause() throws Exception {
        var old = leaderAfterOneRecord("paused");

        cluster.pause(old);
        assertThat(cluster.leader("paused", 0)).isNotEqualTo(old);
        cluster.resume(old);
        send("paused", "second");

        assertThat(storedOn(old, "paused")).containsExactly("first", "second");
    }

    @Test
    @DisplayName("replace a leader that is cut off from both others, although clients reach it")
    void cut() throws Exception {
        var old = leaderAfterOneRecord("cut");

        cluster.brokerIds().stream().filter(id -> id != old).forEach(other -> cluster.cut(old, other));
        await().atMost(Duration.ofSeconds(30)).until(() -> cluster.leader("cut", 0) != old);
        cluster.heal();
        send("cut", "second");

        assertThat(storedOn(old, "cut")).containsExactly("first", "second");
    }

    @Test
    @DisplayName("come back one by one on their old ports after all were killed, also from a pause")
    void allKilled() throws Exception {
        var address = cluster.bootstrapServers();
        cluster.pause(leaderAfterOneRecord("killed"));

        cluster.brokerIds().forEach(cluster::kill);
        List.of(3, 1, 2).forEach(cluster::restart);
        send("killed", "second");

        assertThat(cluster.bootstrapServers()).isEqualTo(address);
        assertThat(Orders.storedIn(cluster, "killed")).containsExactly("first", "second");
    }

    @Test
    @DisplayName("let each of them lead a partition in turn")
    void moveLeader() throws Exception {
        leaderAfterOneRecord("moved");

        for (var id : List.of(3, 1, 2)) {
            cluster.moveLeader("moved", 0, id);
            assertThat(cluster.leader("moved", 0)).isEqualTo(id);
            send("moved", "to " + id);
        }

        assertThat(cluster.awaitRecords("moved", 4)).containsExactly("first", "to 3", "to 1", "to 2");
    }

    @Test
    @DisplayName("name a group's coordinator as its clients find it, and the next one when that is killed")
    void coordinator() throws Exception {
        cluster.kill(cluster.coordinator("billing"));

        var next = cluster.coordinator("billing");
        var fault = cluster.next("OffsetFetch").to(next).delayBy(Duration.ZERO);
        try (var admin = Admin.create(cluster.adminSettings())) {
            admin.listConsumerGroupOffsets("billing").all().get();
        }

        assertThat(fault.hits()).isEqualTo(1);
    }

    @Test
    @DisplayName("with logins all learn a new password and a denial, and can be cut")
    void logins() throws Exception {
        try (var secured = Clusters.start(Secured.class)) {
            secured.changePassword("shop", "new");
            secured.deny("shop WRITE topic orders");
            secured.cut(1, 2);
            var withoutId = new HashMap<>(secured.producerSettings());
            withoutId.put("enable.idempotence", false);         // a broker that is cut off from the controller has no producer id
            try (var producer = new KafkaProducer<String, String>(withoutId)) {
                assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders", "limes")).get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            }
            secured.repair();
            try (var producer = new KafkaProducer<String, String>(secured.producerSettings())) {
                producer.send(new ProducerRecord<>("orders", "mangoes"));
            }
            assertThat(secured.awaitRecords("orders", 1)).containsExactly("mangoes");
        }
    }

    @WithCluster(brokers = 3, topics = "orders", security = "SASL_SSL", users = "shop=old",
        settings = "sasl.enabled.mechanisms=SCRAM-SHA-256")
    private static final class Secured {}

    private int leaderAfterOneRecord(String topic) throws Exception {
        cluster.createTopic(topic, 1);
        send(topic, "first");
        return cluster.leader(topic, 0);
    }

    /** A replaced leader answers with its old end offset until it hears of its successor. To lead again, it must be in sync. */
    private List<String> storedOn(int brokerId, String topic) {
        cluster.moveLeader(topic, 0, brokerId);
        return Orders.storedIn(cluster, topic);
    }

    private void send(String topic, String value) throws Exception {
        try (var producer = Orders.producer(cluster, Map.of("request.timeout.ms", 3_000))) {
            producer.send(new ProducerRecord<>(topic, value)).get(60, TimeUnit.SECONDS);
        }
    }
}
