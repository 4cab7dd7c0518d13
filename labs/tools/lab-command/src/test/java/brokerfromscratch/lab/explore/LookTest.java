package brokerfromscratch.lab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Terminal;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Broker 0 leads partition 0 of each topic. Broker 1 leads partition 1, and is dead. */
@DisplayName("A look at a cluster with a dead broker")
class LookTest {
    private static final List<Node> BROKERS = List.of(new Node(0, "127.0.0.1", 1), new Node(1, "127.0.0.1", 2));
    private static final List<String> TOPICS = List.of("a", "b", "c");

    private final List<Terminal.Said> printed = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();
    private int timeoutsWaited;

    @Test
    @DisplayName("waits for one timeout in all, and shows the offsets that the other broker has")
    void waitsOnce() throws InterruptedException {
        new Look(client(done(BROKERS)), client(new KafkaFutureImpl<>())).tell(Terminal.recording(printed));

        assertThat(timeoutsWaited).isOne();
        assertThat(printed.stream().map(line -> line.text().strip().replaceAll(" +", " ")))
            .containsSubsequence(TOPICS.stream().flatMap(topic -> Stream.of(topic, "0 0 0,1 3 10 7", "1 1 0,1 ? ? ?")).toList());
    }

    @Test
    @DisplayName("doesn't wait for a first request that hangs, and connects to all brokers before it asks for the topics")
    void paused() throws InterruptedException {
        new Look(client(timingOut()), client(done(BROKERS))).tell(Terminal.recording(printed));

        assertThat(timeoutsWaited).isOne();
        assertThat(printed).extracting(Terminal.Said::text).contains("topics: 3");
        assertThat(calls).containsSubsequence("describeLogDirs", "listTopics");
    }

    private Admin client(KafkaFuture<?> brokers) {
        return (Admin) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Admin.class},
            (self, method, arguments) -> respond(method.getName(), method.getReturnType(), arguments, brokers));
    }

    private Object respond(String call, Class<?> type, Object[] arguments, KafkaFuture<?> brokers)
            throws ReflectiveOperationException {
        calls.add(call);
        return switch (call) {
            case "describeCluster" -> result(type, brokers, done(BROKERS.get(0)), done("id"), null);
            case "listTopics" -> result(type, done(TOPICS.stream()
                .collect(Collectors.toMap(name -> name, name -> new TopicListing(name, Uuid.ZERO_UUID, false)))));
            case "describeTopics" -> result(type, null, TOPICS.stream().collect(Collectors.toMap(name -> name, this::topic)));
            case "describeLogDirs" -> result(type, Map.of(0, done(Map.of()), 1, logDirsOfDeadBroker()));
            case "listOffsets" -> offsets((Map<?, ?>) arguments[0]);
            default -> throw new UnsupportedOperationException(call);
        };
    }

    private KafkaFuture<TopicDescription> topic(String name) {
        return done(new TopicDescription(name, false,
            BROKERS.stream().map(leader -> new TopicPartitionInfo(leader.id(), leader, BROKERS, BROKERS)).toList()));
    }

    /** The result hides this future behind one of its own, so the test can only see when its timeout begins. */
    private KafkaFuture<Object> logDirsOfDeadBroker() {
        assertThat(timeoutsWaited).as("timeouts before the request for sizes").isZero();
        var failed = new KafkaFutureImpl<>();
        failed.completeExceptionally(new TimeoutException());
        return failed;
    }

    private ListOffsetsResult offsets(Map<?, ?> asked) {
        var futures = new HashMap<TopicPartition, KafkaFuture<ListOffsetsResultInfo>>();
        asked.forEach((key, which) -> {
            var partition = (TopicPartition) key;
            var info = new ListOffsetsResultInfo(which instanceof OffsetSpec.EarliestSpec ? 3 : 10, 0, null);
            futures.put(partition, partition.partition() == 0 ? done(info) : timingOut());
        });
        return new ListOffsetsResult(futures);
    }

    /** The timeout begins when the request is sent, so it overlaps with all others that begin before the next wait. */
    private <T> KafkaFuture<T> timingOut() {
        var deadline = timeoutsWaited + 1;
        return new KafkaFutureImpl<>() {
            @Override
            public T get() throws ExecutionException {
                timeoutsWaited = Math.max(timeoutsWaited, deadline);
                throw new ExecutionException(new TimeoutException());
            }
        };
    }

    private static <T> KafkaFuture<T> done(T value) {
        return KafkaFuture.completedFuture(value);
    }

    /** Most results of the admin client have no public constructor. */
    private static Object result(Class<?> type, Object... parts) throws ReflectiveOperationException {
        var constructor = Stream.of(type.getDeclaredConstructors()).filter(each -> each.getParameterCount() == parts.length)
            .findFirst().orElseThrow();
        constructor.setAccessible(true);
        return constructor.newInstance(parts);
    }
}
