package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;

@DisplayName("An application of Spring on three brokers")
@SpringBootTest
@WithCluster(brokers = 3, topics = "${shop.topic}")
class FailoverTest {
    @Autowired KafkaTemplate<String, String> template;
    @Autowired Shop shop;

    @Test
    @DisplayName("goes on when the leader is killed")
    void goesOn(@Autowired TestCluster cluster) throws Exception {
        cluster.kill(cluster.leader("orders", 0));

        template.send("orders", "mangoes").get();

        assertEquals("mangoes", shop.orders.poll(60, TimeUnit.SECONDS));
    }
}
