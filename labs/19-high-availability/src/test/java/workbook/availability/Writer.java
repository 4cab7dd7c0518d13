package workbook.availability;

import brokerfromscratch.brokers.WholeTopic;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/**
 * A stock producer that writes a number every 50 ms to a topic with one partition, and remembers which were acknowledged. A
 * thread sends them; everything that threads share is guarded by this object.
 */
final class Writer {
    private static final int INTERVAL_MS = 50;
    private static final int PATIENCE_SECONDS = 60;
    /** Kafka's default is 30 s: so long would a producer wait for the response of a broker that is silent. */
    private static final Map<String, Object> SETTINGS = Map.of("request.timeout.ms", 1_000, "linger.ms", 0);

    private final String bootstrapServers;
    private final Setting setting;
    private final TopicPartition partition;
    private final KafkaProducer<Void, Integer> producer;
    private final Thread thread = new Thread(this::send, "writer");

    private final TreeSet<Integer> acknowledged = new TreeSet<>();
    private int sent;
    private int givenUp;
    private long lastNanos;                 // of the last acknowledgement; 0 before the first
    private long longestPauseNanos;
    private long endOffset;                 // after the last acknowledged record
    private boolean resting;
    private boolean ending;

    Writer(String bootstrapServers, Setting setting, String topic, Map<String, String> settings) {
        this.bootstrapServers = bootstrapServers;
        this.setting = setting;
        this.partition = new TopicPartition(topic, 0);
        var all = new HashMap<>(SETTINGS);
        all.put("bootstrap.servers", bootstrapServers);
        all.putAll(settings);
        this.producer = new KafkaProducer<>(all, (topicName, nothing) -> null, new IntegerSerializer());
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    String topic() {
        return partition.topic();
    }

    Setting setting() {
        return setting;
    }

    private void send() {
        for (int number = next(); number >= 0; number = next()) {
            int sending = number;
            producer.send(new ProducerRecord<>(partition.topic(), 0, null, number), (stored, e) -> completed(sending, stored, e));
        }
    }

    /** Waits, and returns the next number; -1 at the end. */
    private synchronized int next() {
        try {
            do {
                wait(INTERVAL_MS);
            } while (resting && !ending);
        } catch (InterruptedException e) {
            return -1;
        }
        return ending ? -1 : sent++;
    }

    private synchronized void completed(int number, RecordMetadata stored, Exception e) {
        if (e != null) {
            givenUp++;
            return;
        }
        acknowledged.add(number);
        endOffset = stored.offset() + 1;
        var now = System.nanoTime();
        if (lastNanos != 0) {
            longestPauseNanos = Math.max(longestPauseNanos, now - lastNanos);
        }
        lastNanos = now;
    }

    /** Returns when this many more records are acknowledged that were not sent before this call. */
    void awaitMore(int count) throws InterruptedException {
        int from = sentSoFar();
        var deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (acknowledgedFrom(from) < count) {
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

    /** Stops writing until {@link #goOn}. Returns the offset after the last record, when all have a response. */
    long rest() {
        synchronized (this) {
            resting = true;
        }
        producer.flush();
        synchronized (this) {
            return endOffset;
        }
    }

    synchronized void goOn() {
        resting = false;
    }

    private synchronized int sentSoFar() {
        return sent;
    }

    private synchronized int acknowledgedFrom(int number) {
        return acknowledged.tailSet(number).size();
    }

    /** Stops writing, reads the topic, and compares. */
    Observation end() throws InterruptedException {
        synchronized (this) {
            ending = true;
        }
        thread.join();
        producer.close();                       // waits for all responses
        var copies = copiesByNumber();
        synchronized (this) {
            var missing = acknowledged.stream().filter(number -> !copies.containsKey(number)).count();
            var twice = copies.values().stream().filter(count -> count > 1).count();
            return new Observation(setting, acknowledged.size(), givenUp, (int) missing, (int) twice, longestPauseNanos / 1e9);
        }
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
