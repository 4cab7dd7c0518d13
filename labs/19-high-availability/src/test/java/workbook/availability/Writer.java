package workbook.availability;

import brokerfromscratch.brokers.NumberedWriter;
import brokerfromscratch.brokers.WholeTopic;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/** A stock producer that writes a number every 50 ms to a topic with one partition, and remembers which were acknowledged. */
final class Writer {
    private static final Duration INTERVAL = Duration.ofMillis(50);
    private static final int PATIENCE_SECONDS = 60;
    /** Kafka's default is 30 s: so long would a producer wait for the response of a broker that is silent. */
    private static final Map<String, Object> SETTINGS = Map.of("request.timeout.ms", 1_000, "linger.ms", 0);

    private final String bootstrapServers;
    private final Setting setting;
    private final TopicPartition partition;
    private final KafkaProducer<Void, Integer> producer;
    private final NumberedWriter numbers = new NumberedWriter(this::send);
    private volatile long endOffset;        // after the last acknowledged record

    Writer(String bootstrapServers, Setting setting, String topic, Map<String, String> settings) {
        this.bootstrapServers = bootstrapServers;
        this.setting = setting;
        this.partition = new TopicPartition(topic, 0);
        var all = new HashMap<>(SETTINGS);
        all.put("bootstrap.servers", bootstrapServers);
        all.putAll(settings);
        this.producer = new KafkaProducer<>(all, (topicName, nothing) -> null, new IntegerSerializer());
    }

    void start() {
        numbers.start(INTERVAL);
    }

    String topic() {
        return partition.topic();
    }

    Setting setting() {
        return setting;
    }

    private void send(int number, Callback callback) {
        producer.send(new ProducerRecord<>(partition.topic(), 0, null, number), (stored, e) -> {
            if (e == null) {
                endOffset = stored.offset() + 1;
            }
            callback.onCompletion(stored, e);
        });
    }

    /** Returns when this many more records are acknowledged that were not sent before this call. */
    void awaitMore(int count) throws InterruptedException {
        int from = numbers.sent();
        var deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (numbers.acknowledgedFrom(from).size() < count) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException("with " + setting + ", nothing could be written for " + PATIENCE_SECONDS + " s");
            }
            TimeUnit.MILLISECONDS.sleep(10);
        }
    }

    /** Returns when the producer has sent a record again, because it got no response. */
    void awaitRetry() throws InterruptedException {
        while (producer.metrics().values().stream().filter(metric -> metric.metricName().name().equals("record-retry-total"))
                .mapToDouble(metric -> (double) metric.metricValue()).sum() == 0) {
            TimeUnit.MILLISECONDS.sleep(10);
        }
    }

    /** Stops writing until {@link #start}. Returns the offset after the last record, when all have a response. */
    long rest() throws InterruptedException {
        numbers.stopAndWait();
        producer.flush();
        return endOffset;
    }

    /** Stops writing, reads the topic, and compares. */
    Observation end() throws InterruptedException {
        numbers.stopAndWait();
        producer.close();                       // waits for all responses
        var copies = copiesByNumber();
        var acknowledged = numbers.acknowledgedFrom(0).size();
        var twice = copies.values().stream().filter(count -> count > 1).count();
        return new Observation(setting, acknowledged, numbers.answered() - acknowledged, numbers.lost(copies::containsKey),
                (int) twice, numbers.longestPause().toNanos() / 1e9);
    }

    private Map<Integer, Integer> copiesByNumber() {
        var copies = new HashMap<Integer, Integer>();
        try (var consumer = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", bootstrapServers),
                new IntegerDeserializer(), new IntegerDeserializer())) {
            if (!WholeTopic.read(consumer, List.of(partition), Duration.ofSeconds(PATIENCE_SECONDS),
                    record -> copies.merge(record.value(), 1, Integer::sum))) {
                throw new IllegalStateException("gave up waiting for the rest of the topic after " + PATIENCE_SECONDS + " s");
            }
        }
        return copies;
    }
}
