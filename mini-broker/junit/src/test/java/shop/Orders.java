package shop;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import minibroker.testing.TestCluster;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Stock clients for the examples, with these settings and otherwise Kafka's defaults. */
public final class Orders {
    private Orders() {}

    public static KafkaProducer<String, String> producer(TestCluster cluster, Map<String, Object> settings) {
        return new KafkaProducer<>(withAddress(cluster, settings), new StringSerializer(), new StringSerializer());
    }

    public static KafkaConsumer<String, String> consumer(TestCluster cluster, Map<String, Object> settings) {
        var all = withAddress(cluster, settings);
        all.putIfAbsent("auto.offset.reset", "earliest");
        all.putIfAbsent("fetch.max.wait.ms", 50);                   // closing a consumer waits for its last fetch
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    /** Returns all values in the first partition of a topic. */
    public static List<String> storedIn(TestCluster cluster, String topic) {
        var partition = new TopicPartition(topic, 0);
        var values = new ArrayList<String>();
        try (var consumer = consumer(cluster, Map.of())) {
            consumer.assign(List.of(partition));
            var end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }

    private static Map<String, Object> withAddress(TestCluster cluster, Map<String, Object> settings) {
        var all = new HashMap<>(settings);
        all.put("bootstrap.servers", cluster.bootstrapServers());
        return all;
    }
}
