package brokerfromscratch.console;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;

/**
 * The consumers that the page has added, each in a thread. Those of a topic form the group {@code console-TOPIC}, or
 * {@code console-new-protocol:TOPIC}, so that the two protocols can be compared.
 */
final class Monitors implements AutoCloseable {
    private static final int MOST = 12;
    static final int SESSION_TIMEOUT_MS = 6_000;                     // the shortest that a broker accepts by default
    static final int HEARTBEAT_INTERVAL_MS = 1_000;

    record Status(Set<String> running, Set<String> killed) {}

    private final Clients clients;
    private final Events events;
    private final Map<String, CompletableFuture<GroupMembershipOperation>> endings = new ConcurrentSkipListMap<>();
    private final Set<String> killed = ConcurrentHashMap.newKeySet();
    private final Set<String> withNewProtocol = ConcurrentHashMap.newKeySet();
    private int added;

    Monitors(Clients clients, Events events) {
        this.clients = clients;
        this.events = events;
    }

    Status status() {
        return new Status(Set.copyOf(endings.keySet()), Set.copyOf(killed));
    }

    synchronized void add(String topic, boolean newProtocol) {
        if (endings.size() >= MOST) {
            throw new Refusal("The console runs at most " + MOST + " consumers.");
        }
        var name = "monitor-" + (added + 1);
        var consumer = clients.consumer(newProtocol
            ? Map.of("group.id", "console-new-protocol:" + topic, "client.id", name, "group.protocol", "consumer",
                "group.instance.id", name + "-" + ProcessHandle.current().pid())
            : Map.of("group.id", "console-" + topic, "client.id", name, "session.timeout.ms", SESSION_TIMEOUT_MS,
                "heartbeat.interval.ms", HEARTBEAT_INTERVAL_MS));
        added++;
        if (newProtocol) {
            withNewProtocol.add(name);
        }
        consumer.subscribe(List.of(topic));
        var ending = new CompletableFuture<GroupMembershipOperation>();
        endings.put(name, ending);
        events.click("You add " + name + ".");
        new Thread(() -> read(name, consumer, ending), name).start();
    }

    /**
     * Closes a consumer's connections without leaving the group. To the coordinator, that is the same as a crash. With the new
     * protocol, only a static member stays in its group when it is closed, so ours have a {@code group.instance.id}.
     */
    void kill(String name) {
        end(name, GroupMembershipOperation.REMAIN_IN_GROUP);
        killed.add(name);
        events.click("You kill " + name + ". " + (withNewProtocol.contains(name)
            ? "The broker decides how long its session lasts." : "Its session lasts " + SESSION_TIMEOUT_MS / 1_000 + " s."));
    }

    void stop(String name) {
        end(name, GroupMembershipOperation.LEAVE_GROUP);
        events.click("You stop " + name + ".");
    }

    private void end(String name, GroupMembershipOperation how) {
        Optional.ofNullable(endings.remove(name)).orElseThrow(() -> new Refusal(name + " is not running.")).complete(how);
    }

    private void read(String name, KafkaConsumer<byte[], byte[]> consumer, CompletableFuture<GroupMembershipOperation> ending) {
        try {
            while (!ending.isDone()) {
                var untilMs = Events.nowMs() + 500;
                while (!ending.isDone() && Events.nowMs() < untilMs) {
                    consumer.poll(Duration.ofMillis(100));
                }
                consumer.commitAsync();
            }
        } catch (KafkaException e) {
            endings.remove(name);
            events.add(name + " has ended. " + Refusal.words(e));
        } finally {
            consumer.close(CloseOptions.groupMembershipOperation(ending.getNow(GroupMembershipOperation.LEAVE_GROUP))
                .withTimeout(Duration.ofSeconds(1)));
        }
    }

    @Override
    public void close() {
        endings.values().forEach(ending -> ending.complete(GroupMembershipOperation.LEAVE_GROUP));
    }
}
