package brokerfromscratch.lab.demo;

import brokerfromscratch.lab.LabException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Sends {@code count} lines with an unmodified producer, and remembers what the broker acknowledges. With its default settings,
 * the producer is idempotent: it numbers its batches and retries without creating duplicates.
 *
 * <p>One thread sends. The producer's thread reports the results, and any thread may read them.
 */
final class Sender implements AutoCloseable {
    /** The header that carries a line's number, in decimal. */
    static final String NUMBER_HEADER = "number";

    private static final int WINDOW = 1_000;     // lines in flight: enough to keep the broker busy

    private final String topic;
    private final int half;
    private final CompletableFuture<Void> halfAcknowledged = new CompletableFuture<>();
    private final Producer<String, String> producer;
    private final Semaphore window = new Semaphore(WINDOW);
    private final Map<Integer, Acknowledgement> acknowledgedByNumber = new ConcurrentHashMap<>();
    private final AtomicReference<Exception> firstRejection = new AtomicReference<>();

    Sender(String bootstrapServers, String topic, int count) {
        this.topic = topic;
        this.half = count / 2;
        this.producer = new KafkaProducer<>(Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers),
            new StringSerializer(), new StringSerializer());
    }

    /** Sends these lines. While too many are in flight, it waits and calls {@code whileWaiting}, which may throw. */
    void send(List<Line> lines, Runnable whileWaiting) throws InterruptedException {
        for (var line : lines) {
            awaitRoom(whileWaiting);
            var record = new ProducerRecord<>(topic, line.file(), line.text());
            record.headers().add(NUMBER_HEADER, Integer.toString(line.number()).getBytes(StandardCharsets.US_ASCII));
            producer.send(record, (where, rejection) -> completed(line, where, rejection));
        }
    }

    private void awaitRoom(Runnable whileWaiting) throws InterruptedException {
        while (!window.tryAcquire(100, TimeUnit.MILLISECONDS)) {
            failIfRejected();
            whileWaiting.run();
        }
    }

    private void completed(Line line, RecordMetadata where, Exception rejection) {
        if (rejection == null) {
            acknowledgedByNumber.put(line.number(), new Acknowledgement(where.partition(), where.offset()));
        } else {
            firstRejection.compareAndSet(null, rejection);
        }
        if (acknowledgedByNumber.size() >= half || rejection != null) {
            halfAcknowledged.complete(null);
        }
        window.release();
    }

    /** Completes when half of the lines are acknowledged, or when a line was rejected. */
    CompletableFuture<Void> halfAcknowledged() {
        return halfAcknowledged;
    }

    /** Waits until every line is acknowledged. Fails if one was rejected. */
    void awaitAcknowledgements() {
        producer.flush();
        failIfRejected();
    }

    private void failIfRejected() {
        var rejection = firstRejection.get();
        if (rejection != null) {
            throw new LabException("the producer could not send a line: " + rejection, rejection);
        }
    }

    /** The number of lines that are waiting for a response. */
    int inFlight() {
        return WINDOW - window.availablePermits();
    }

    /** The acknowledged lines so far, by number. */
    Map<Integer, Acknowledgement> acknowledgedByNumber() {
        return acknowledgedByNumber;
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);       // lines that are still in flight do not matter any more
    }
}
