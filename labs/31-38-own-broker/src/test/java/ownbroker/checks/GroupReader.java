package ownbroker.checks;

import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.StockClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** A stock consumer in a group. It reads only while a check polls it, and commits what it has read. */
public final class GroupReader {
    private final KafkaConsumer<String, String> consumer;
    private final List<String> values = new ArrayList<>();

    public GroupReader(Brokers brokers, String name, String topic) {
        this(brokers, name, topic, Map.of());
    }

    /** @param more more settings of the consumer */
    public GroupReader(Brokers brokers, String name, String topic, Map<String, Object> more) {
        var settings = new HashMap<>(more);
        settings.putAll(Map.of("group.id", "monitor", "enable.auto.commit", true, "auto.commit.interval.ms", 200));
        consumer = new StockClients(brokers).consumer(name, settings);
        consumer.subscribe(List.of(topic));
    }

    public GroupReader poll() {
        consumer.poll(Duration.ofMillis(20)).forEach(record -> values.add(record.value()));
        return this;
    }

    public List<String> values() {
        return values;
    }

    public List<Integer> partitions() {
        return consumer.assignment().stream().map(TopicPartition::partition).sorted().toList();
    }

    /** Commits, and leaves the group. */
    public void close() {
        consumer.close(CloseOptions.timeout(Duration.ofSeconds(30)));
    }

    public void crash() {
        StockClients.crash(consumer);
    }
}
