package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A producer whose response is lost")
@WithCluster(topics = {"orders", "careless-orders"})
class LostResponseTest {
    @Test
    @DisplayName("stores its record once")
    void storesOnce(TestCluster cluster) throws Exception {
        var fault = cluster.next("Produce").loseResponse();

        try (var producer = Orders.producer(cluster, Map.of())) {
            producer.send(new ProducerRecord<>("orders", "one crate of mangoes")).get();
        }

        assertEquals(1, fault.hits());
        assertEquals(List.of("one crate of mangoes"), Orders.storedIn(cluster, "orders"));
    }

    @Test
    @DisplayName("stores it twice with acks=1, because that turns idempotence off without an error")
    void storesTwice(TestCluster cluster) throws Exception {
        cluster.next("Produce").loseResponse();

        try (var producer = Orders.producer(cluster, Map.of("acks", "1"))) {
            producer.send(new ProducerRecord<>("careless-orders", "one crate of mangoes")).get();
        }

        assertEquals(List.of("one crate of mangoes", "one crate of mangoes"), Orders.storedIn(cluster, "careless-orders"));
    }
}
