package shipping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static shipping.Settings.READINGS;

import java.sql.Connection;
import java.sql.DriverManager;
import java.util.Map;
import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@WithCluster
@DisplayName("The outbox")
class OutboxTest {
    private TestCluster cluster;
    private Topics topics;
    private Connection database;
    private Outbox outbox;

    @BeforeEach
    void open() throws Exception {
        topics = Topics.empty(cluster);
        database = DriverManager.getConnection("jdbc:h2:mem:");
        outbox = new Outbox(database);
    }

    @AfterEach
    void close() throws Exception {
        database.close();
    }

    // tag::outage[]
    @Test
    @DisplayName("takes readings while the broker is down, and sends them in order when it is back")
    void outage() throws Exception {
        cluster.kill(1);
        outbox.save("c1", -18);
        outbox.save("c1", -17);
        assertThatThrownBy(() -> relay(Map.of("max.block.ms", 200))).hasCauseInstanceOf(TimeoutException.class);
        assertThat(outbox.waiting()).isEqualTo(2);

        cluster.restart(1);
        relay(Map.of());
        assertThat(topics.read(READINGS)).containsExactly("c1=-18", "c1=-17");
        assertThat(outbox.waiting()).isZero();
    }
    // end::outage[]

    // tag::twice[]
    @Test
    @DisplayName("sends a reading twice, with the same id, if the producer gives up after a lost response")
    void twice() throws Exception {
        outbox.save("c1", -18);
        cluster.next("Produce").loseResponse();
        var givesUp = Map.of("retries", 0, "enable.idempotence", false);           // as after delivery.timeout.ms
        assertThatThrownBy(() -> relay(givesUp)).hasCauseInstanceOf(NetworkException.class);

        relay(Map.of());
        assertThat(topics.headers(READINGS, "id")).containsExactly("1", "1");
    }
    // end::twice[]

    private void relay(Map<String, ?> changes) throws Exception {
        var settings = Settings.producer(cluster.bootstrapServers());
        settings.putAll(changes);
        try (var producer = new KafkaProducer<String, String>(settings)) {
            outbox.relay(producer);
        }
    }
}
