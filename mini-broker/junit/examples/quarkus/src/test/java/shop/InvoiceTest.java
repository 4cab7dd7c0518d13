package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.util.List;
import minibroker.testing.TestCluster;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An application of Quarkus")
@QuarkusTest
@QuarkusTestResource(Brokers.class)
class InvoiceTest {
    TestCluster cluster;

    @AfterEach
    void endFaults() {
        cluster.endTest();
    }

    @Test
    @DisplayName("writes an invoice although the broker rejects it twice")
    void retries() {
        var fault = cluster.next(2, "Produce").forTopic("invoices").failWith("NOT_ENOUGH_REPLICAS");

        try (var producer = new KafkaProducer<String, String>(cluster.producerSettings())) {
            producer.send(new ProducerRecord<>("orders", "mangoes"));
        }

        assertEquals(List.of("invoice for mangoes"), cluster.awaitRecords("invoices", 1));
        assertEquals(2, fault.hits());
    }
}
