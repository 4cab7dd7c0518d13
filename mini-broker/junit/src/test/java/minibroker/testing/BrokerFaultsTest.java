package minibroker.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.ProducerRecord;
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

        assertThat(Orders.storedIn(cluster, "paused")).containsExactly("first", "second");
    }

    @Test
    @DisplayName("replace a leader that is cut off from both others, although clients reach it")
    void cut() throws Exception {
        var old = leaderAfterOneRecord("cut");

        cluster.brokerIds().stream().filter(id -> id != old).forEach(other -> cluster.cut(old, other));
        await().atMost(Duration.ofSeconds(30)).until(() -> cluster.leader("cut", 0) != old);
        cluster.heal();
        send("cut", "second");

        assertThat(Orders.storedIn(cluster, "cut")).containsExactly("first", "second");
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

    private int leaderAfterOneRecord(String topic) throws Exception {
        cluster.createTopic(topic, 1);
        send(topic, "first");
        return cluster.leader(topic, 0);
    }

    private void send(String topic, String value) throws Exception {
        try (var producer = Orders.producer(cluster, Map.of("request.timeout.ms", 3_000))) {
            producer.send(new ProducerRecord<>(topic, value)).get(60, TimeUnit.SECONDS);
        }
    }
}
