package brokerfromscratch.testkit.puzzle;

import brokerfromscratch.brokers.WholeTopic;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads partition 0 from its start with an unmodified consumer, and compares the records with those that were sent. */
final class ReadBack {
    private final int patienceMs;
    private final boolean withTimes;
    private final Map<String, Object> more;
    private final Set<String> sent = new HashSet<>();
    private int came;
    private int strange;

    /** @param patienceMs the time limit */
    ReadBack(int patienceMs) {
        this(patienceMs, true, Map.of());
    }

    private ReadBack(int patienceMs, boolean withTimes, Map<String, Object> more) {
        this.patienceMs = patienceMs;
        this.withTimes = withTimes;
        this.more = more;
    }

    /** Each fetch asks for at most 100 bytes, which is less than a batch. */
    static ReadBack withLittleRoom(int patienceMs) {
        return new ReadBack(patienceMs, true, Map.of("fetch.max.bytes", 100, "max.partition.fetch.bytes", 100));
    }

    /** For a topic in which the broker sets the timestamps. */
    static ReadBack withoutTimes(int patienceMs) {
        return new ReadBack(patienceMs, false, Map.of());
    }

    /** Remembers a record that was sent. */
    void sent(ProducerRecord<String, String> record) {
        sent.add(text(record.timestamp(), record.key(), record.value()));
    }

    /** Reads the topic, and returns a description of the result. */
    String outcome(String bootstrapServers, String topic) {
        Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", bootstrapServers,
            "default.api.timeout.ms", patienceMs, "request.timeout.ms", patienceMs / 2, "fetch.max.wait.ms", 500));
        settings.putAll(more);
        var partition = new TopicPartition(topic, 0);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            var isDone = WholeTopic.read(consumer, List.of(partition), Duration.ofMillis(patienceMs), this::compare);
            var odd = strange == 0 ? "" : ", but %d of them are not as they were sent".formatted(strange);
            return "%d records arrived%s%s".formatted(came, odd, isDone ? ""
                : "; it had not reached the end after %d s".formatted(patienceMs / 1_000));
        } catch (KafkaException e) {
            return "after %d records it gave up: %s".formatted(came, reason(e));
        }
    }

    private void compare(ConsumerRecord<String, String> record) {
        came++;
        strange += sent.contains(text(record.timestamp(), record.key(), record.value())) ? 0 : 1;
    }

    private String text(long timestampMs, String key, String value) {
        return (withTimes ? timestampMs : "") + " " + key + " " + value;
    }

    /** Returns the first line of the cause's message. */
    static String reason(Exception e) {
        var cause = e.getCause() == null ? e : e.getCause();
        return String.valueOf(cause.getMessage()).lines().findFirst().orElse("").replaceFirst("\\.$", "");
    }
}
