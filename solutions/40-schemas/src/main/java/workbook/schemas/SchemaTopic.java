package workbook.schemas;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The topic {@code _schemas}. It has one partition, so all instances see one order. One thread uses it at a time. */
final class SchemaTopic implements AutoCloseable {
    private static final TopicPartition PARTITION = new TopicPartition(Registry.TOPIC, 0);
    private static final int TIMEOUT_MS = 20_000;             // longer than the election of a new leader

    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> consumer;
    private final BiConsumer<String, String> replay;

    /** @param replay gets the key and the value of each record, in the order of the topic */
    SchemaTopic(String bootstrapServers, BiConsumer<String, String> replay) {
        create(bootstrapServers);
        this.replay = replay;
        producer = new KafkaProducer<>(Map.of("bootstrap.servers", bootstrapServers, "acks", "all", "linger.ms", 0,
            "request.timeout.ms", TIMEOUT_MS / 4, "delivery.timeout.ms", TIMEOUT_MS, "max.block.ms", TIMEOUT_MS),
            new StringSerializer(), new StringSerializer());
        // A fetch that waits at the broker would delay the next question for the end offset, which uses the same connection.
        consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", bootstrapServers, "fetch.max.wait.ms", 5,
            "auto.offset.reset", "earliest", "allow.auto.create.topics", false, "request.timeout.ms", TIMEOUT_MS / 4,
            "default.api.timeout.ms", TIMEOUT_MS), new StringDeserializer(), new StringDeserializer());
        consumer.assign(List.of(PARTITION));
    }

    private static void create(String bootstrapServers) {
        try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            var replicas = Math.min(3, admin.describeCluster().nodes().get().size());
            admin.createTopics(List.of(new NewTopic(Registry.TOPIC, 1, (short) replicas)
                .configs(Map.of("cleanup.policy", "compact", "min.insync.replicas", replicas == 3 ? "2" : "1")))).all().get();
        } catch (ExecutionException | InterruptedException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw failed(e);
            }
            requireCompacted(bootstrapServers);
        }
    }

    /** Retention would delete schemas that records still refer to. */
    private static void requireCompacted(String bootstrapServers) {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, Registry.TOPIC);
        try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            if (!admin.describeConfigs(List.of(topic)).all().get().get(topic).get("cleanup.policy").value().equals("compact")) {
                throw Refusal.Code.STORE_FAILED.because("The topic %s needs cleanup.policy=compact.", Registry.TOPIC);
            }
        } catch (ExecutionException | InterruptedException e) {
            throw failed(e);
        }
    }

    /** Replays all that any instance has written until now. */
    void catchUp() {
        try {
            replayUpTo(consumer.endOffsets(List.of(PARTITION)).get(PARTITION));
        } catch (KafkaException e) {
            throw failed(e);
        }
    }

    /** Writes a record, and replays the topic up to and including it. After an exception, the record may still arrive. */
    void append(String key, String value) {
        try {
            replayUpTo(producer.send(new ProducerRecord<>(Registry.TOPIC, 0, key, value)).get().offset() + 1);
        } catch (KafkaException | ExecutionException | InterruptedException e) {
            throw failed(e);
        }
    }

    /** A long topic may take any time, as long as the consumer advances. */
    private void replayUpTo(long endOffset) {
        var advancedNanos = System.nanoTime();
        while (consumer.position(PARTITION) < endOffset) {
            var position = consumer.position(PARTITION);
            consumer.poll(Duration.ofMillis(100)).forEach(record -> replay.accept(record.key(), record.value()));
            if (consumer.position(PARTITION) > position) {
                advancedNanos = System.nanoTime();
            } else if (Duration.ofNanos(System.nanoTime() - advancedNanos).toMillis() > TIMEOUT_MS) {
                throw Refusal.Code.STORE_FAILED.because("Gave up waiting for offset %d of the topic %s after %d s.",
                    position, Registry.TOPIC, TIMEOUT_MS / 1_000);
            }
        }
    }

    private static Refusal failed(Exception e) {
        if (e instanceof InterruptedException) {
            Thread.currentThread().interrupt();
        }
        var cause = e.getCause() == null ? e : e.getCause();
        return Refusal.Code.STORE_FAILED.because(cause instanceof TimeoutException
            ? "Gave up waiting for the brokers of the topic %s: %s" : "The topic %s cannot be used: %s", Registry.TOPIC,
            cause.getMessage());
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        consumer.close();
    }
}
