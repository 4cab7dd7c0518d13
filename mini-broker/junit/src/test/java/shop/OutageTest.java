package shop;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A service whose broker is down")
@WithCluster(topics = "orders")
@Tag("long")
class OutageTest {
    /** The code under test. */
    record Checkout(Producer<String, String> producer) {
        static final Map<String, Object> SETTINGS = Map.of("delivery.timeout.ms", 1_500, "request.timeout.ms", 1_000,
            "max.block.ms", 1_500, "reconnect.backoff.max.ms", 100);

        /** Returns false if the customer must try again later. With Kafka's defaults, that would take two minutes. */
        boolean accepts(String order) throws InterruptedException {
            try {
                producer.send(new ProducerRecord<>("orders", order)).get();
                return true;
            } catch (ExecutionException e) {
                return false;
            }
        }
    }

    @Test
    @DisplayName("reports the outage, and recovers without a restart of its own")
    void reportsAndRecovers(TestCluster cluster) throws Exception {
        try (var producer = Orders.producer(cluster, Checkout.SETTINGS)) {
            var checkout = new Checkout(producer);
            await().atMost(Duration.ofSeconds(30)).until(() -> checkout.accepts("before"));

            cluster.kill(1);
            assertFalse(checkout.accepts("during"));

            cluster.restart(1);
            await().atMost(Duration.ofSeconds(30)).until(() -> checkout.accepts("after"));
        }

        // distinct, because an order that has timed out may have been stored nevertheless
        assertEquals(List.of("before", "after"), Orders.storedIn(cluster, "orders").stream().distinct().toList());
    }
}
