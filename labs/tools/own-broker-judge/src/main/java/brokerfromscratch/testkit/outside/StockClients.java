package brokerfromscratch.testkit.outside;

import brokerfromscratch.testkit.Clients;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The {@link Clients} of a check of the small broker. They retry until the check ends the wait, and are closed after it. */
public record StockClients(Brokers brokers) {
    private static final int API_TIMEOUT_MS = 60_000;           // Kafka's default

    /** Returns the settings that all clients have. The name is shown in the transcript. */
    public Map<String, Object> settings(String name) {
        return new HashMap<>(Map.of("bootstrap.servers", brokers.bootstrapServers(), "client.id", Wiretap.CLIENT + "-" + name,
            "request.timeout.ms", 3_000, "retry.backoff.ms", 50, "retry.backoff.max.ms", 200, "reconnect.backoff.max.ms", 200,
            "reconnect.backoff.ms", 50, "enable.metrics.push", false, "metric.reporters", ""));
    }

    public Admin admin() {
        return clients("admin").admin(Map.of("default.api.timeout.ms", API_TIMEOUT_MS));
    }

    public KafkaProducer<String, String> producer(Map<String, Object> more) {
        var settings = new HashMap<String, Object>(Map.of("delivery.timeout.ms", 600_000, "max.block.ms", 600_000));
        settings.putAll(more);
        return (KafkaProducer<String, String>) clients("producer").producer(settings);
    }

    /** Returns a consumer that reads from the beginning. Use it only in the thread of the check. */
    public KafkaConsumer<String, String> consumer(String name, Map<String, Object> more) {
        return consumer(name, more, new StringDeserializer());
    }

    /** The same for values that are not text. */
    public <V> KafkaConsumer<String, V> consumer(String name, Map<String, Object> more, Deserializer<V> values) {
        var settings = new HashMap<String, Object>(Map.of("auto.offset.reset", "earliest", "enable.auto.commit", false,
            "session.timeout.ms", 4_000, "heartbeat.interval.ms", 300, "max.poll.interval.ms", 20_000,
            "metadata.max.age.ms", 2_000, "default.api.timeout.ms", API_TIMEOUT_MS));
        settings.putAll(more);
        var consumer = (KafkaConsumer<String, V>) Clients.of(brokers.bootstrapServers()).with(settings(name))
            .consumer(settings, values);
        brokers.atTheEnd(() -> crash(consumer));
        return consumer;
    }

    private Clients clients(String name) {
        var clients = Clients.of(brokers.bootstrapServers()).with(settings(name));
        brokers.atTheEnd(clients::close);
        return clients;
    }

    /** Closes a consumer so that the broker sees what it would see after a crash: it does not leave its group. */
    public static void crash(KafkaConsumer<?, ?> consumer) {
        consumer.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP)
            .withTimeout(Duration.ZERO));
    }

    /** Returns the result of a call that blocks. It runs in another thread, so that a wrong response ends the wait. */
    public <T> T call(String what, Callable<T> call) {
        var result = new CompletableFuture<T>();
        var thread = new Thread(() -> {
            try {
                result.complete(call.call());
            } catch (Exception e) {
                result.completeExceptionally(e);
            }
        }, "client");
        thread.setDaemon(true);
        thread.start();
        brokers.await(what, "done", result::isDone, () -> "the client still waits",
            "Below, look for a request without a response, or for one that the client repeats.");
        try {
            return result.join();
        } catch (CompletionException e) {
            throw new AssertionError(what + ": the client has failed with " + rootOf(e));
        }
    }

    static Throwable rootOf(Throwable failure) {
        return failure.getCause() == null ? failure : rootOf(failure.getCause());
    }
}
