package brokerfromscratch.console;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates Kafka's ordinary clients, with short timeouts: with the defaults, they would wait 30 seconds for a paused broker. */
record Clients(Supplier<String> bootstrapServers, Login login) {
    /** The id of the clients that watch the cluster. JShell's trace leaves them out. */
    static final String ID = "console";

    Admin admin(int timeoutMs) {
        return Admin.create(settings(Map.of("request.timeout.ms", timeoutMs, "default.api.timeout.ms", timeoutMs,
            "metadata.max.age.ms", 2_000, "client.id", ID)));
    }

    /** Returns a producer that writes only to this topic, and never creates it. */
    KafkaProducer<String, String> producer(Cluster.TopicId topic, String acks, int deliveryTimeoutMs) {
        return OneTopicMetadata.producer(topic, settings(Map.of("acks", acks, "request.timeout.ms", 1_000, "max.block.ms", 10_000,
            "delivery.timeout.ms", deliveryTimeoutMs, "key.serializer", StringSerializer.class,
            "value.serializer", StringSerializer.class)));
    }

    /** Returns a consumer that reads little at a time, because records can be large. */
    KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> more) {
        var settings = settings(Map.of("request.timeout.ms", 2_000, "auto.offset.reset", "earliest", "enable.auto.commit", false,
            "allow.auto.create.topics", false, "fetch.max.bytes", 1 << 20, "max.poll.records", 20, "client.id", ID));
        settings.putAll(more);
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private Map<String, Object> settings(Map<String, Object> more) {
        var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", bootstrapServers.get(),
            "retry.backoff.max.ms", 200, "reconnect.backoff.max.ms", 500, "enable.metrics.push", false, "metric.reporters", ""));
        login.addTo(settings);
        settings.putAll(more);
        return settings;
    }
}
