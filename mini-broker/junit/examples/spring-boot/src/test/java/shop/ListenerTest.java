package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;

@DisplayName("A listener of Spring")
@SpringBootTest
@WithCluster(topics = "orders")
class ListenerTest {
    @Autowired KafkaTemplate<String, String> template;
    @Autowired Shop shop;

    @Test
    @DisplayName("receives what the template sends")
    void receives() throws Exception {
        template.send("orders", "mangoes").get();

        assertEquals("mangoes", shop.orders.poll(30, TimeUnit.SECONDS));
    }

    @Nested
    @DisplayName("if the broker rejects an order twice")
    class Rejected {
        @Test
        @DisplayName("receives the third attempt")
        void receives(TestCluster cluster) throws Exception {
            var fault = cluster.next(2, "Produce").failWith("NOT_ENOUGH_REPLICAS");

            template.send("orders", "limes").get();

            assertEquals("limes", shop.orders.poll(30, TimeUnit.SECONDS));
            assertEquals(2, fault.hits());
        }
    }
}
