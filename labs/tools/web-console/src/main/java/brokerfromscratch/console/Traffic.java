package brokerfromscratch.console;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** A producer that sends readings to the partitions of a topic in turn, and measures how long it waits for acknowledgements. */
final class Traffic implements AutoCloseable {
    private static final long INTERVAL_MS = 80;
    private static final long NOTICEABLE_MS = 700;
    private static final long GONE_AFTER_MS = 2_000;                 // a broker that has just started may not know it yet
    private static final int MOST_PENDING = 1_000;                   // of one partition, so that a long outage fills no buffer

    /** @param waitingMs for the partitions with a noticeable wait, the age of the oldest pending reading */
    record Status(String topic, String acks, long acknowledged, Map<Integer, Long> waitingMs) {}

    private final Cluster.TopicId topic;
    private final String acks;
    private final KafkaProducer<String, String> producer;
    private final Supplier<Cluster> cluster;
    private final Events events;
    private final LossDetector losses;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private long turns;
    private long topicSeenMs = Events.nowMs();

    // guarded by this
    private final Map<Integer, Deque<Long>> pendingSinceMs = new HashMap<>();
    private long acknowledged;
    private long longestWaitMs;                                      // since the last event about a wait
    private Class<?> lastFailure;

    Traffic(Cluster.TopicId topic, String acks, Clients clients, Supplier<Cluster> cluster, Events events, LossDetector losses) {
        this.topic = topic;
        this.acks = acks;
        this.producer = clients.producer(topic, acks, Integer.MAX_VALUE);
        this.cluster = cluster;
        this.events = events;
        this.losses = losses;
        thread.scheduleWithFixedDelay(this::send, 0, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /** Returns true if the topic is gone for good. One thread must call this regularly. */
    boolean hasLostItsTopic() {
        if (cluster.get().has(topic)) {
            topicSeenMs = Events.nowMs();
        }
        return Events.nowMs() - topicSeenMs >= GONE_AFTER_MS;
    }

    synchronized Status status() {
        var waitingMs = new TreeMap<Integer, Long>();
        pendingSinceMs.forEach((partition, times) -> {
            if (!times.isEmpty() && Events.nowMs() - times.getFirst() >= NOTICEABLE_MS) {
                waitingMs.put(partition, Events.nowMs() - times.getFirst());
            }
        });
        return new Status(topic.name(), acks, acknowledged, waitingMs);
    }

    private void send() {
        var now = cluster.get();
        var partitions = now.has(topic) ? now.partitions(topic.name()).size() : 0;
        var partition = (int) (turns++ % Math.max(1, partitions));
        var sentMs = Events.nowMs();
        if (partitions == 0 || !begin(partition, sentMs)) {
            return;
        }
        var reading = "reading %d: %.1f °C".formatted(turns, -18 + Math.sin(turns / 50.0));
        try {
            producer.send(new ProducerRecord<>(topic.name(), partition, "container-" + partition, reading),
                (stored, failure) -> {
                    if (failure == null && stored.hasOffset() && !thread.isShutdown()) {       // or the next producer is ahead
                        remember(partition, stored.offset());
                    }
                    end(partition, sentMs, failure);
                });
        } catch (KafkaException e) {
            end(partition, sentMs, e);
        }
    }

    private void remember(int partition, long offset) {
        var now = cluster.get();
        if (now.has(topic)) {
            losses.acknowledged(new TopicPartition(topic.name(), partition), offset, acks, now);
        }
    }

    private synchronized boolean begin(int partition, long sentMs) {
        var pending = pendingSinceMs.computeIfAbsent(partition, first -> new ArrayDeque<>());
        return pending.size() < MOST_PENDING && pending.add(sentMs);
    }

    private synchronized void end(int partition, long sentMs, Exception failure) {
        pendingSinceMs.get(partition).remove(sentMs);
        if (failure == null) {
            acknowledged++;
            longestWaitMs = Math.max(longestWaitMs, Events.nowMs() - sentMs);
            if (longestWaitMs >= NOTICEABLE_MS && status().waitingMs().isEmpty()) {
                // told a moment later, so that it follows its cause, which the next look at the cluster finds
                var text = "The producer had to wait %.1f s.".formatted(longestWaitMs / 1_000.0);
                CompletableFuture.delayedExecutor(400, TimeUnit.MILLISECONDS).execute(() -> events.add(text));
                longestWaitMs = 0;
            }
        } else if (failure.getClass() != lastFailure && !thread.isShutdown()) {
            lastFailure = failure.getClass();
            events.add("A reading was not acknowledged. " + Refusal.words(failure));
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        producer.close(Duration.ZERO);
    }
}
