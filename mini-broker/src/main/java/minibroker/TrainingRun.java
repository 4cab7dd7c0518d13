package minibroker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Lets Kafka's clients use a broker, before and after a restart. The build runs this once to record which classes are loaded.
 * Later starts read these classes from an AOT cache, which is faster.
 */
final class TrainingRun {
    private static final String NAME = "rehearsal";

    private TrainingRun() {}

    static void play() throws IOException {
        var directory = Files.createTempDirectory("mini-broker-rehearsal");
        var config = BrokerConfig.of(Map.of("node.id", "1", "listeners", "PLAINTEXT://127.0.0.1:0",
                "log.dirs", directory.toString(), "group.initial.rebalance.delay.ms", "0", "offsets.topic.num.partitions", "1"));
        try {
            for (var topic : List.of("before", "after")) {
                try (var broker = EmbeddedBroker.start(config)) {
                    write("127.0.0.1:" + broker.port(), topic);
                    read("127.0.0.1:" + broker.port(), topic);
                }
            }
        } finally {
            deleteAll(directory);
        }
    }

    private static void write(String address, String topic) {
        var settings = Map.<String, Object>of("bootstrap.servers", address);
        try (var admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().toCompletionStage().toCompletableFuture().join();
            producer.send(new ProducerRecord<>(topic, "hello"));
        }
    }

    private static void read(String address, String topic) {
        try (var consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", address, "group.id", NAME,
                "auto.offset.reset", "earliest", "fetch.max.wait.ms", 10), new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            consumer.poll(Duration.ofSeconds(10));
            consumer.commitSync();
            consumer.committed(Set.of(new TopicPartition(topic, 0)));
        }
    }

    private static void deleteAll(Path directory) throws IOException {
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
