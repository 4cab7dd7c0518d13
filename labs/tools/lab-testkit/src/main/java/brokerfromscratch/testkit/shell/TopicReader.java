package brokerfromscratch.testkit.shell;

import brokerfromscratch.brokers.WholeTopic;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads all of a topic with a consumer that has no group, for {@code consume} and {@code records}. */
final class TopicReader {
    /** No setting of the consumer, but an option of kafka-console-consumer. */
    private static final String PRINT_TIMESTAMP = "print.timestamp";

    private TopicReader() {}

    /** Prints the records, and the reason for any that are missing. */
    static void print(String topic, String... typed) {
        if (Stream.of("group.id", "auto.offset.reset").anyMatch(Settings.parse(typed)::containsKey)) {
            throw new IllegalArgumentException("consume always reads from the beginning, without a group. See help(\"member\")");
        }
        var known = new HashSet<>(ConsumerConfig.configNames());
        known.add(PRINT_TIMESTAMP);
        var settings = Settings.ofClient("consumer", known,
            Map.of("key.deserializer", ByteArrayDeserializer.class, "value.deserializer", ByteArrayDeserializer.class), typed);
        ShellCommands.background().awaitTopologies();
        var partitions = ClusterView.namesOfPartitions(topic);
        if (partitions.isEmpty()) {
            Screen.say("%s", ClusterView.noSuchTopic(topic));
            return;
        }
        ClusterView.awaitElections(topic);
        var readable = partitions.stream().filter(partition -> ClusterView.leader(partition).isPresent()).toList();
        var showsTime = "true".equals(settings.remove(PRINT_TIMESTAMP));
        var records = read(readable, settings);
        records.forEach(record -> Screen.say("%s%s", RecordWords.of(record), showsTime ? "  " + time(record) : ""));
        var isReadCommitted = "read_committed".equals(settings.get("isolation.level"));
        var notes = partitions.stream().flatMap(each -> notes(each, isReadCommitted, records.isEmpty()).stream()).toList();
        notes.forEach(note -> Screen.say("%s", note));
        if (records.isEmpty() && notes.isEmpty()) {
            Screen.say("%s has no records yet", topic);
        }
    }

    private static String time(ConsumerRecord<?, ?> record) {
        return "%s %d (%s)".formatted(record.timestampType(), record.timestamp(), Instant.ofEpochMilli(record.timestamp()));
    }

    private static List<String> notes(TopicPartition partition, boolean isReadCommitted, boolean isNothingRead) {
        var offsets = ClusterView.offsets(partition).orElse(null);
        if (offsets == null) {
            return List.of(partition + " cannot be read, because it has no leader: " + Screen.list(ClusterView.faults()));
        }
        var notes = new ArrayList<String>();
        if (offsets.start() > 0) {
            notes.add(partition + ": the records before offset " + offsets.start() + " are deleted");
        }
        if (isReadCommitted) {
            ClusterView.openTransaction(partition).ifPresent(notes::add);
        }
        ClusterView.unreplicated(partition).ifPresent(notes::add);
        if (notes.isEmpty() && isNothingRead && offsets.end() > 0) {
            notes.add(partition + " has only markers, or records that are aborted or compacted away");
        }
        return notes;
    }

    /** Returns the records as text; none if there is no such topic. */
    static List<ConsumerRecord<String, String>> read(String topic) {
        return read(ClusterView.namesOfPartitions(topic), Settings.ofConsumer());
    }

    private static <K, V> List<ConsumerRecord<K, V>> read(List<TopicPartition> partitions, Map<String, Object> settings) {
        var records = new ArrayList<ConsumerRecord<K, V>>();
        if (partitions.isEmpty()) {
            return records;
        }
        ClusterView.awaitMarkers();
        partitions.forEach(ClusterView::awaitReplication);
        settings.putIfAbsent("default.api.timeout.ms", (int) Wait.LIMIT.toMillis());
        settings.putIfAbsent("request.timeout.ms", 3_000);                  // soon try another broker if one is paused
        settings.put("auto.offset.reset", "earliest");                      // retention may delete while we read
        var topic = partitions.get(0).topic();
        return Wait.during("the records of " + topic, () -> {
            var consumer = new KafkaConsumer<K, V>(settings);
            try {
                if (!WholeTopic.read(consumer, partitions, Wait.LIMIT, records::add)) {
                    throw new IllegalStateException(topic + " could not be read to its end");
                }
            } finally {
                consumer.close(CloseOptions.timeout(Duration.ZERO));
            }
            records.sort(Comparator.comparingInt(ConsumerRecord::partition));
            return records;
        });
    }
}
