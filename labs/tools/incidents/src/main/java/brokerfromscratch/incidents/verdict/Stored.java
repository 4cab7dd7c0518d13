package brokerfromscratch.incidents.verdict;

import brokerfromscratch.brokers.WholeTopic;
import brokerfromscratch.incidents.scene.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A reading, and where it is in the cluster. */
public record Stored(int id, String container, String topic, int partition, long offset) {
    /** Reads all topics, because a repair may have copied readings to another one. Partitions without a leader are left out. */
    public static List<Stored> all(Map<String, Object> clientSettings) {
        var stored = new ArrayList<Stored>();
        try (var consumer = new KafkaConsumer<>(clientSettings, new StringDeserializer(), new StringDeserializer())) {
            var partitions = consumer.listTopics().values().stream().flatMap(List::stream)
                .filter(info -> !info.topic().startsWith("__") && info.leader() != null)
                .map(info -> new TopicPartition(info.topic(), info.partition())).toList();
            var complete = WholeTopic.read(consumer, partitions, Duration.ofMinutes(1), record ->
                Reading.parse(record.value()).ifPresent(reading -> stored.add(
                    new Stored(reading.id(), reading.container(), record.topic(), record.partition(), record.offset()))));
            if (!complete) {
                throw new TimeoutException("the topics could not be read to their end");
            }
        }
        return stored;
    }
}
