package shipping.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.ArrayList;
import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@WithCluster(topics = Sink.TOPIC)
@Timeout(120)
@DisplayName("The sink")
class SinkTest {
    @Test
    @DisplayName("stops when a write fails, and its next start begins with the first record that wasn't stored")
    void commitsOnlyWhatIsStored(TestCluster cluster) throws IOException {
        var stored = new ArrayList<String>();
        send(cluster, "-18");
        assertThatIOException().isThrownBy(() -> new Sink(cluster.bootstrapServers(), "sinks").run(records -> {
            if (!stored.isEmpty()) {
                throw new IOException("the store is away");
            }
            records.forEach(record -> stored.add(record.value()));
            send(cluster, "-17");
        })).withMessage("the store is away");
        send(cluster, "-16");

        var restarted = new Sink(cluster.bootstrapServers(), "sinks");
        restarted.run(records -> {
            records.forEach(record -> stored.add(record.value()));
            if (stored.contains("-16")) {
                restarted.stop();
            }
        });

        assertThat(stored).containsExactly("-18", "-17", "-16");
    }

    private static void send(TestCluster cluster, String reading) {
        try (var producer = new KafkaProducer<String, String>(cluster.producerSettings())) {
            producer.send(new ProducerRecord<>(Sink.TOPIC, "c7", reading));
        }
    }
}
