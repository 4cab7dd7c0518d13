package workbook.twosites;

import brokerfromscratch.testkit.Clients;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/** The program around {@link Monitor} and {@link Failover}. It keeps its own offsets, as if in a database that both sites use. */
final class MovingMonitor {
    private final Monitor monitor = new Monitor();
    private final Map<TopicPartition, Long> offsets = new HashMap<>();
    private Consumer<String, String> consumer;         // null before the first move
    private long records;
    private long counted;

    /** Continues with a new consumer at the site {@code to}. */
    void move(String from, String to, Clients atNewSite, List<OffsetSync> syncs) {
        if (consumer != null) {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
        consumer = atNewSite.consumer(KafkaUplink.CONSUMER);
        var partitions = consumer.listTopics().values().stream().flatMap(List::stream)
            .filter(each -> Monitor.topics().matcher(each.topic()).matches())
            .map(each -> new TopicPartition(each.topic(), each.partition())).toList();
        consumer.assign(partitions);
        new Failover(from, to, Map.copyOf(offsets), syncs).resume(consumer, partitions);
        offsets.clear();
        partitions.forEach(partition -> offsets.put(partition, consumer.position(partition)));
    }

    void poll() {
        if (consumer == null) {
            return;
        }
        for (var record : consumer.poll(Duration.ofMillis(5))) {
            records++;
            counted += monitor.add(KafkaUplink.parse(record.value())) ? 1 : 0;
            offsets.put(new TopicPartition(record.topic(), record.partition()), record.offset() + 1);
        }
    }

    boolean isAtEnd() {
        return consumer.endOffsets(offsets.keySet()).equals(offsets);
    }

    /** Returns the offsets of a topic, in the order of its partitions. */
    String offsetsOf(String topic) {
        return offsets.keySet().stream().filter(partition -> partition.topic().equals(topic))
            .sorted(Comparator.comparing(TopicPartition::partition)).map(partition -> offsets.get(partition).toString())
            .collect(Collectors.joining(" and "));
    }

    long records() {
        return records;
    }

    /** Returns how often {@code add} has returned true. */
    long counted() {
        return counted;
    }

    long count(String container) {
        return monitor.count(container);
    }
}
