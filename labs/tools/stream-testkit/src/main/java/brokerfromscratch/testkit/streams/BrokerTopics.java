package brokerfromscratch.testkit.streams;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.KeyValue;
import org.awaitility.Awaitility;

/** Finds out when a program on a broker has processed its input, and reads its results. */
public final class BrokerTopics implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Consumer<String, byte[]> committed;
    private final Consumer<String, byte[]> uncommitted;
    private final Admin admin;

    public BrokerTopics(String bootstrapServers) {
        committed = consumer(bootstrapServers, "read_committed");
        uncommitted = consumer(bootstrapServers, "read_uncommitted");
        admin = Admin.create(Map.<String, Object>of("bootstrap.servers", bootstrapServers));
    }

    private static Consumer<String, byte[]> consumer(String bootstrapServers, String isolation) {
        return new KafkaConsumer<>(Map.of("bootstrap.servers", bootstrapServers, "isolation.level", isolation,
                "allow.auto.create.topics", false, "fetch.max.wait.ms", 20),
                new StringDeserializer(), new ByteArrayDeserializer());
    }

    /** Tests a condition in this thread until it is true. Fails if that takes too long. */
    public static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).pollInSameThread().pollDelay(Duration.ZERO).pollInterval(POLL).atMost(TIMEOUT).until(condition);
    }

    /** Returns true if a group has committed the ends of these topics, which are in the order in which records pass them. */
    public boolean isCommitted(String group, String... topics) throws ExecutionException, InterruptedException {
        var offsets = new HashMap<TopicPartition, Long>();
        admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get()
                .forEach((partition, offset) -> offsets.put(partition, offset.offset()));
        return areAtEnd(offsets, topics);
    }

    /** Returns true if these topics have nothing after these offsets, not even in an open transaction. */
    public boolean areAtEnd(Map<TopicPartition, Long> offsets, String... topics) {
        return Stream.of(topics).allMatch(topic -> ends(topic).entrySet().stream()
                .allMatch(end -> offsets.getOrDefault(end.getKey(), 0L) >= end.getValue()));
    }

    /** Returns the high watermarks of a topic. */
    public Map<TopicPartition, Long> ends(String topic) {
        return uncommitted.endOffsets(uncommitted.partitionsFor(topic).stream()
                .map(partition -> new TopicPartition(topic, partition.partition())).toList());
    }

    /** Returns the committed records of a topic whose values are text. Waits for transactions that are open. */
    public StreamOutput texts(String topic) {
        return read(committed, topic, new StringDeserializer());
    }

    /** Returns the committed records of a topic whose values are Longs. */
    public StreamOutput longs(String topic) {
        return read(committed, topic, new LongDeserializer());
    }

    /** Returns all records of a topic whose values are text, also those of open and aborted transactions. */
    public StreamOutput uncommittedTexts(String topic) {
        return read(uncommitted, topic, new StringDeserializer());
    }

    private StreamOutput read(Consumer<String, byte[]> consumer, String topic, Deserializer<?> values) {
        var ends = ends(topic);
        var records = new ArrayList<KeyValue<String, String>>();
        if (!ends.isEmpty()) {
            consumer.assign(ends.keySet());
            consumer.seekToBeginning(ends.keySet());
            await("the end of " + topic, () -> {
                consumer.poll(POLL).forEach(record ->
                        records.add(KeyValue.pair(record.key(), String.valueOf(values.deserialize(topic, record.value())))));
                return ends.keySet().stream().allMatch(partition -> consumer.position(partition) >= ends.get(partition));
            });
        }
        return new StreamOutput(topic, records, false);
    }

    @Override
    public void close() {
        committed.close();
        uncommitted.close();
        admin.close(Duration.ZERO);
    }
}
