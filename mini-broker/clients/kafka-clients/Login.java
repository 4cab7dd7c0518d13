import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes a record over TLS with kafka-clients, and reads the first one of the topic.
 * Call: {@code java -cp ... Scenarios login BOOTSTRAP TOPIC VALUE}
 *
 * <p>The variable CA_FILE names the authority of the broker. The client shows the key and the certificate in KEY_FILE, or else
 * logs in with SASL_MECHANISM, SASL_USER and SASL_PASSWORD. It prints "read VALUE", or "error" and what the library says.
 */
final class Login {
    private Login() {}

    static void run(String bootstrap, String topic, String value) {
        try {
            System.out.println("read " + writeAndRead(settings(bootstrap), topic, value));
        } catch (ExecutionException | InterruptedException | KafkaException e) {
            System.out.println("error " + e + (e.getCause() == null ? "" : ", caused by " + e.getCause()));
        }
    }

    private static Map<String, Object> settings(String bootstrap) {
        var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", bootstrap, "auto.offset.reset", "earliest",
            "ssl.truststore.type", "PEM", "ssl.truststore.location", System.getenv("CA_FILE")));
        if (System.getenv("KEY_FILE") != null) {
            settings.putAll(Map.of("security.protocol", "SSL", "ssl.keystore.type", "PEM",
                "ssl.keystore.location", System.getenv("KEY_FILE")));
        } else {
            var mechanism = System.getenv("SASL_MECHANISM");
            var module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
            settings.putAll(Map.of("security.protocol", "SASL_SSL", "sasl.mechanism", mechanism,
                "sasl.jaas.config", "org.apache.kafka.common.security.%s required username=\"%s\" password=\"%s\";"
                    .formatted(module, System.getenv("SASL_USER"), System.getenv("SASL_PASSWORD"))));
        }
        return settings;
    }

    private static String writeAndRead(Map<String, Object> settings, String topic, String value)
            throws ExecutionException, InterruptedException {
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            var records = consumer.poll(Duration.ofSeconds(40));
            return records.isEmpty() ? "nothing" : records.iterator().next().value();
        }
    }
}
