package shipping;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import minibroker.testing.TestCluster;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.core.ConditionFactory;

/** Writes and reads the topics for a test. */
final class Topics {
    /** Long enough for a busy build server. A test that passes does not wait this long. */
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final TestCluster cluster;

    private Topics(TestCluster cluster) {
        this.cluster = cluster;
    }

    /** Creates the topics anew, because the tests of a class share a cluster. That also deletes their committed offsets. */
    static Topics empty(TestCluster cluster) throws ExecutionException, InterruptedException {
        var names = List.of(Settings.READINGS, Settings.DEAD_LETTERS, Settings.ALARMS, Settings.COUNTS);
        try (var admin = admin(cluster)) {
            admin.deleteTopics(admin.listTopics().names().get().stream().filter(names::contains).toList()).all().get();
        }
        names.forEach(name -> cluster.createTopic(name, name.equals(Settings.READINGS) ? 2 : 1));
        return new Topics(cluster);
    }

    static ConditionFactory eventually() {
        return await().atMost(TIMEOUT);
    }

    /** Sends readings of the form {@code c1=-18} to one partition. */
    void send(int partition, String... readings) throws ExecutionException, InterruptedException {
        try (var producer = new KafkaProducer<String, String>(Settings.producer(cluster.bootstrapServers()))) {
            for (var reading : readings) {
                var parts = reading.split("=");
                producer.send(new ProducerRecord<>(Settings.READINGS, partition, parts[0], parts[1])).get();
            }
        }
    }

    /** Returns all committed records of a topic, in the same form. */
    List<String> read(String topic) {
        return records(topic).stream().map(record -> record.key() + "=" + record.value()).toList();
    }

    /** Returns one header of each record. */
    List<String> headers(String topic, String name) {
        return records(topic).stream().map(record -> new String(record.headers().lastHeader(name).value(), UTF_8)).toList();
    }

    private List<ConsumerRecord<String, String>> records(String topic) {
        var settings = Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers(), "auto.offset.reset", "earliest",
            "isolation.level", "read_committed", "fetch.max.wait.ms", 10);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(consumer.partitionsFor(topic).stream()
                .map(each -> new TopicPartition(topic, each.partition())).toList());
            var ends = consumer.endOffsets(consumer.assignment());
            var records = new ArrayList<ConsumerRecord<String, String>>();
            while (ends.keySet().stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            }
            return records;
        }
    }

    /** Returns where a group would continue a partition of the readings: 0 if it has committed nothing. */
    long committed(String group, int partition) throws ExecutionException, InterruptedException {
        try (var admin = admin(cluster)) {
            var offset = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get()
                .get(new TopicPartition(Settings.READINGS, partition));
            return offset == null ? 0 : offset.offset();
        }
    }

    private static Admin admin(TestCluster cluster) {
        return Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }
}
