package shop;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A consumer whose group rebalances between its work and its commit")
@WithCluster(topics = "orders")
@Tag("long")
class RebalanceTest {
    /** The code under test. */
    static final class Shipping {
        final List<String> received = new ArrayList<>();
        final List<String> shipped = new ArrayList<>();
        private final Set<String> known = new HashSet<>();

        void pollOnce(Consumer<String, String> consumer) {
            var orders = consumer.poll(Duration.ofMillis(100));
            for (var order : orders) {
                received.add(order.key());
                if (known.add(order.key())) {
                    shipped.add(order.value());
                }
            }
            try {
                if (!orders.isEmpty()) {
                    consumer.commitSync();
                }
            } catch (CommitFailedException | RebalanceInProgressException e) {
                // the next poll joins the group again, and the new owner of the partitions gets these orders once more
            }
        }
    }

    @Test
    @DisplayName("joins again, gets the order a second time, and ships it once")
    void shipsOnce(TestCluster cluster) throws Exception {
        try (var producer = Orders.producer(cluster, Map.of())) {
            producer.send(new ProducerRecord<>("orders", "order-1", "mangoes")).get();
        }
        cluster.next("OffsetCommit").failWith("REBALANCE_IN_PROGRESS");
        var shipping = new Shipping();
        var partition = new TopicPartition("orders", 0);

        try (var consumer = Orders.consumer(cluster, Map.of("group.id", "shipping", "enable.auto.commit", false))) {
            consumer.subscribe(List.of("orders"));
            await().atMost(Duration.ofSeconds(30)).pollInSameThread().until(() -> {
                shipping.pollOnce(consumer);
                return consumer.committed(Set.of(partition)).get(partition) != null;
            });
            assertTrue(consumer.groupMetadata().generationId() > 1);
        }

        assertEquals(List.of("order-1", "order-1"), shipping.received);
        assertEquals(List.of("mangoes"), shipping.shipped);
    }
}
