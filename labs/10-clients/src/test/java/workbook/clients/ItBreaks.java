package workbook.clients;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.InJvmCluster;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;

/** {@code lab break 10}: a gateway takes a reading for stored if the producer throws no exception. */
final class ItBreaks {
    private ItBreaks() {}

    public static void main(String[] arguments) throws Exception {
        try (var cluster = InJvmCluster.start(Map.of()); var clients = Clients.of(cluster)) {
            Voyage.sail(cluster, clients, Map.of(), ItBreaks::upload);
        }
    }

    private static String upload(List<Reading> readings, Producer<String, Reading> producer) {
        // tag::naive[]
        try {
            for (var reading : readings) {
                producer.send(new ProducerRecord<>("readings", reading.container(), reading));
            }
            producer.flush();
            return "sent without an error";
        } catch (KafkaException e) {
            return "failed: " + e;
        }
        // end::naive[]
    }
}
