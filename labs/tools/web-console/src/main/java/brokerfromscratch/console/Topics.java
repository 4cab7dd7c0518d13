package brokerfromscratch.console;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ElectionNotNeededException;

/**
 * What the page does to topics. The broker validates names and settings, so its errors reach the user. Each call has a new
 * client: an older one might wait for a broker that has failed since.
 *
 * <p>A request that has been sent can't be taken back. So a change that times out may still happen, and its error says so.
 */
record Topics(Clients clients) {
    private static final int TIMEOUT_MS = 20_000;
    private static final String MAY_STILL_HAPPEN = "If a broker has received the request, it may still take effect.";

    /** @param own true if the value is set for this topic, and is no default */
    record Setting(String name, String value, boolean own) {}

    record Stored(int partition, long offset) {}

    /** @param problem why other partitions have kept their leader; null if all have their preferred one */
    record Election(long elected, String problem) {}

    void create(NewTopic... topics) throws ExecutionException, InterruptedException {
        change(admin -> admin.createTopics(List.of(topics)).all());
    }

    void delete(String topic) throws ExecutionException, InterruptedException {
        change(admin -> admin.deleteTopics(List.of(topic)).all());
    }

    List<Setting> settings(String topic) throws ExecutionException, InterruptedException {
        return ask(admin -> admin.describeConfigs(List.of(resource(topic))).values().get(resource(topic))).entries().stream()
            .map(each -> new Setting(each.name(), each.value(), each.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG))
            .sorted(Comparator.comparing((Setting each) -> !each.own()).thenComparing(Setting::name)).toList();
    }

    /** @param value null restores the default */
    void set(String topic, String name, String value) throws ExecutionException, InterruptedException {
        var operation = new AlterConfigOp(new ConfigEntry(name, value),
            value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET);
        change(admin -> admin.incrementalAlterConfigs(Map.of(resource(topic), List.of(operation))).all());
    }

    /** Lets the first replica of each partition lead again. Each election is separate, so this throws only if none succeeds. */
    Election electPreferredLeaders(String topic, int partitions) throws ExecutionException, InterruptedException {
        var names = IntStream.range(0, partitions).mapToObj(each -> new TopicPartition(topic, each)).collect(Collectors.toSet());
        var results = change(admin -> admin.electLeaders(ElectionType.PREFERRED, names).partitions()).values();
        var elected = results.stream().filter(Optional::isEmpty).count();
        var failure = results.stream().flatMap(Optional::stream).filter(each -> !(each instanceof ElectionNotNeededException))
            .findFirst();
        if (elected == 0 && failure.isPresent()) {
            throw explained(new ExecutionException(failure.get()));
        }
        return new Election(elected, failure.map(Refusal::words).orElse(null));
    }

    /** Returns when all in-sync replicas have the line. An empty key is sent as null. */
    Stored write(Cluster.TopicId topic, String key, String line) throws ExecutionException, InterruptedException {
        var producer = clients.producer(topic, "all", TIMEOUT_MS);
        try {
            var stored = producer.send(new ProducerRecord<>(topic.name(), key.isEmpty() ? null : key, line))
                .get(TIMEOUT_MS + 2_000, TimeUnit.MILLISECONDS);
            return new Stored(stored.partition(), stored.offset());
        } catch (TimeoutException e) {                               // a producer that gets no producer id waits without a limit
            throw new Refusal("The line was not acknowledged within " + TIMEOUT_MS / 1_000 + " s. " + MAY_STILL_HAPPEN);
        } catch (ExecutionException e) {
            throw explained(e);
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private <T> T change(Function<Admin, Future<T>> request) throws ExecutionException, InterruptedException {
        try {
            return ask(request);
        } catch (ExecutionException e) {
            throw explained(e);
        }
    }

    private static ExecutionException explained(ExecutionException failure) {
        var words = Refusal.words(failure).replaceFirst("\\.?$", ". ") + MAY_STILL_HAPPEN;
        var isTimeout = failure.getCause() instanceof org.apache.kafka.common.errors.TimeoutException;
        return isTimeout ? new ExecutionException(new Refusal(words)) : failure;
    }

    private <T> T ask(Function<Admin, Future<T>> request) throws ExecutionException, InterruptedException {
        try (var admin = clients.admin(TIMEOUT_MS)) {
            return request.apply(admin).get();
        }
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }
}
