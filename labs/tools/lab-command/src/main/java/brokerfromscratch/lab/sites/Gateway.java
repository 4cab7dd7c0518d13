package brokerfromscratch.lab.sites;

import brokerfromscratch.brokers.NumberedWriter;
import brokerfromscratch.lab.LabException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes numbered records at a steady rate with {@code acks=all}, and notes which ones were acknowledged, and when. */
final class Gateway implements AutoCloseable {
    /** A gateway with a second site changes to it when a record is not acknowledged within this time. */
    static final int FAILOVER_AFTER_MS = 3_000;
    private static final int DEFAULT_TIMEOUT_MS = 120_000;
    private static final Duration WARM_UP = Duration.ofSeconds(5);
    private static final Duration TIMED = Duration.ofSeconds(2);
    private static final String VALUE = "x".repeat(100);

    private final String name;
    private final String topic;
    private final NumberedWriter writer = new NumberedWriter(this::send);
    private String fallback;                        // null after the change to it
    private Producer<String, String> producer;

    /** @param fallback the address of the second site, or null if there is none */
    Gateway(String name, String topic, String bootstrapServers, String fallback) {
        this.name = name;
        this.topic = topic;
        this.fallback = fallback;
        this.producer = producer(bootstrapServers, fallback == null ? DEFAULT_TIMEOUT_MS : FAILOVER_AFTER_MS);
    }

    private static Producer<String, String> producer(String bootstrapServers, int timeoutMs) {
        return new KafkaProducer<>(Map.of("bootstrap.servers", bootstrapServers, "linger.ms", 0, "delivery.timeout.ms", timeoutMs,
            "max.block.ms", timeoutMs, "request.timeout.ms", FAILOVER_AFTER_MS), new StringSerializer(), new StringSerializer());
    }

    /**
     * Writes one record after the other, and returns the milliseconds until each was acknowledged. The first seconds do not
     * count, because new processes still compile their code then, and a write takes several times as long.
     */
    List<Double> timeWrites() throws InterruptedException {
        writeSingly("-warm-", WARM_UP);
        return writeSingly("-timed-", TIMED);
    }

    private List<Double> writeSingly(String label, Duration howLong) throws InterruptedException {
        var times = new ArrayList<Double>();
        for (var first = System.nanoTime(); System.nanoTime() - first < howLong.toNanos(); ) {
            var began = System.nanoTime();
            try {
                producer.send(new ProducerRecord<>(topic, name + label + times.size(), VALUE)).get();
            } catch (ExecutionException e) {
                throw tooBusy();
            }
            times.add((System.nanoTime() - began) / 1e6);
        }
        return times;
    }

    void start(int recordsPerSecond) {
        writer.start(Duration.ofSeconds(1).dividedBy(recordsPerSecond));
    }

    private void send(int number, Callback callback) {
        if (writer.failure() != null && fallback != null) {
            producer.close(Duration.ZERO);
            producer = producer(fallback, DEFAULT_TIMEOUT_MS);
            fallback = null;
        }
        producer.send(new ProducerRecord<>(topic, name + "-" + number, VALUE), callback);
    }

    /** A gateway that has given up before the site is lost would measure nothing. */
    void requireNoFailure() {
        if (writer.failure() != null) {
            throw tooBusy();
        }
    }

    private static LabException tooBusy() {
        return new LabException("a write failed even though all sites are running. Is this machine too busy to measure?");
    }

    /** Waits until a record is acknowledged that is sent from now on. */
    void awaitProgress(String what) throws InterruptedException {
        var next = writer.sent();
        Trial.await(what, () -> !writer.acknowledgedFrom(next).isEmpty());
    }

    /** Returns the number of acknowledged records whose keys are not among these. */
    long missingIn(List<String> keys) {
        var found = Set.copyOf(keys);
        return writer.lost(number -> found.contains(name + "-" + number));
    }

    /** Returns the longest time between two acknowledgements. */
    double longestPauseSeconds() {
        return writer.longestPause().toNanos() / 1e9;
    }

    /** Stops writing. Nothing is acknowledged after this call. */
    @Override
    public void close() throws InterruptedException {
        writer.stopAndWait();
        producer.close(Duration.ZERO);
    }
}
