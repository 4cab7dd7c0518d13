package brokerfromscratch.testkit.shell;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.streams.processor.internals.DefaultKafkaClientSupplier;

/** How far an instance has filled its global tables. They have no group and commit nothing, so this watches their consumer. */
final class GlobalTableProgress extends DefaultKafkaClientSupplier {
    private final Map<TopicPartition, Long> positions = new ConcurrentHashMap<>();

    boolean hasNoLag() {
        return positions.entrySet().stream()
            .noneMatch(each -> ClusterView.offsets(each.getKey()).filter(log -> each.getValue() < log.stable()).isPresent());
    }

    @Override
    public Consumer<byte[], byte[]> getGlobalConsumer(Map<String, Object> settings) {
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer()) {
            /** Kafka Streams polls again only after it has stored the last poll's records. */
            @Override
            public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
                assignment().forEach(partition -> notePosition(this, partition));
                return super.poll(timeout);
            }
        };
    }

    private void notePosition(Consumer<?, ?> consumer, TopicPartition partition) {
        try {
            positions.put(partition, consumer.position(partition, Duration.ZERO));
        } catch (TimeoutException notKnownYet) {
            positions.putIfAbsent(partition, 0L);
        }
    }
}
