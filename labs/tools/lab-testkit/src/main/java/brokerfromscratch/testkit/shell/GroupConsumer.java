package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.Clients;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import minibroker.testing.Fault;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * A member of a consumer group: Kafka's own consumer, and a thread that polls it. A consumer is not thread-safe, so
 * {@link #call} and {@link #run} lend it to you between two polls. The methods that change something wait for the group, and
 * print what its members have done.
 */
public final class GroupConsumer {
    private static final Duration POLL = Duration.ofMillis(50);
    /** Lets a command make several calls between two polls, and keeps a stalled member from spinning. */
    private static final Duration PAUSE = Duration.ofMillis(10);
    private static final Duration LONGEST_TIMEOUT_AWAITED = Duration.ofMinutes(1);

    private final String name;
    private final ConsumerConfig config;
    private final Background background;
    private final KafkaConsumer<String, String> consumer;
    private final ConsumerThread thread;
    private final Object loan = new Object();                       // delays the next poll; Ctrl-C cannot leave a monitor locked
    private final Map<String, Uuid> topicIds = new ConcurrentHashMap<>();
    private final Runnable stopObserving;
    private volatile State state = State.POLLING;
    private volatile boolean hasRead;

    private enum State { POLLING, STALLED, GONE }

    GroupConsumer(String name, List<String> topics, Map<String, Object> settings, Background background) {
        this.name = name;
        this.config = new ConsumerConfig(settings);
        this.background = background;
        thread = new ConsumerThread("member " + name, this::giveUp);
        consumer = new ShieldedConsumer(settings, thread);
        consumer.subscribe(topics, new Rebalances());
        stopObserving = ClusterView.onError(ApiKeys.FETCH, setting("client.id"), error -> {
            if (error == Errors.OFFSET_OUT_OF_RANGE) {
                background.events.add("%s gets %s, so auto.offset.reset=%s applies".formatted(name, error.name(),
                    setting("auto.offset.reset")));
            }
        });
        var polls = new Thread(this::pollUntilGone, "polls of " + name);
        polls.setDaemon(true);
        polls.start();
    }

    // ---- commands ----

    /** Asks the consumer something: {@code anna.call(c -> c.assignment())}. */
    public <T> T call(Function<KafkaConsumer<String, String>, T> question) {
        if (Command.isInside()) {
            requireAlive();
            return thread.call(() -> question.apply(consumer));
        }
        Command.run(this::requireAlive);                            // also clears what an earlier Ctrl-C has left
        synchronized (loan) {
            try {
                return question.apply(consumer);                    // in JShell's thread, so Ctrl-C can end an endless loop
            } catch (RuntimeException e) {
                throw Slips.shorten(e);
            }
        }
    }

    /** Does something with the consumer: {@code anna.run(c -> c.seekToBeginning(c.assignment()))}. */
    public void run(Consumer<KafkaConsumer<String, String>> action) {
        call(same -> {
            action.accept(same);
            return null;
        });
        Command.run(background::report);
    }

    /** Commits the positions with {@code commitSync}. */
    public void commit() {
        Command.run(() -> run(same -> {
            Wait.running("the coordinator of " + group(), same::commitSync);
            Screen.say("%s commits %s", name, positions());
        }));
    }

    /** Closes the consumer, as a program does that ends in an orderly way. */
    public void leave() {
        Command.run(() -> {
            var id = id();
            close(Wait.LIMIT);
            Screen.say("%s has closed its consumer", name);
            awaitRemoval(id, "the coordinator to remove " + name);
        });
    }

    /** Ends the consumer without a commit or a goodbye. */
    public void crash() {
        var id = Command.call(this::id);
        Command.runToEnd(this::closeUnnoticed);
        Screen.say("%s has crashed; %s", name, LaterFeature.SESSIONS.isMissing() ? LaterFeature.SESSIONS.inWords()
            : "the coordinator notices that after " + sessionTimeout());
        Command.run(() -> awaitRemoval(id, "the session of " + name + " to time out"));
    }

    /** Closing sends a commit and a goodbye, so rules keep both from the broker. */
    private void closeUnnoticed() {
        var clientId = setting("client.id");
        var cluster = FaultCommands.linked();
        thread.run(() -> state = State.GONE);
        TraceCommands.hiding(clientId, () -> {
            var rules = Stream.of("OffsetCommit", "LeaveGroup", "ConsumerGroupHeartbeat")
                .map(kind -> cluster.next(Integer.MAX_VALUE, kind).from(clientId).failWith("UNKNOWN_SERVER_ERROR")).toList();
            close(Wait.LIMIT);
            rules.forEach(Fault::cancel);
        });
    }

    /** Stops polling, as if one record took very long. The heartbeats continue. */
    public void stall() {
        Command.run(() -> {
            var id = id();
            thread.run(() -> state = State.STALLED);
            var limitMs = config.getInt("max.poll.interval.ms");
            Screen.say("%s does not poll; it stays in the group for max.poll.interval.ms=%d", name, limitMs);
            if (limitMs <= LONGEST_TIMEOUT_AWAITED.toMillis()) {
                awaitRemoval(id, name + " to exceed max.poll.interval.ms");
            }
        });
    }

    /** Polls again, after {@link #stall} or an exception. */
    public void resume() {
        Command.run(() -> {
            requireAlive();
            state = State.POLLING;
            Screen.say("%s polls again", name);
            background.report();
        });
    }

    @Override
    public String toString() {
        return switch (state) {
            case POLLING -> name + " polls " + Command.call(this::positions);
            case STALLED -> name + " does not poll";
            case GONE -> name + " is gone";
        };
    }

    /** Does not wait for a static member, so that it can be started again in time. */
    private void awaitRemoval(String id, String what) {
        if (config.getString("group.instance.id") != null) {
            Screen.say("a static member keeps its partitions for %s; watch(seconds) lets time pass", sessionTimeout());
        } else if (ClusterView.hasMajority()) {
            try (var clients = Clients.of(ClusterView.bootstrapServers())) {
                var others = background.members.stream().filter(each -> each != this && each.group().equals(group())).toList();
                var progress = new GroupProgress(clients.admin(ShellCommands.OBSERVER), group(), others);
                Wait.upTo(LONGEST_TIMEOUT_AWAITED.plus(Wait.LIMIT), () -> Wait.unless(!progress.has(id), what));
            }
        }
        background.report();
    }

    private String sessionTimeout() {
        return hasNewProtocol() ? "the broker's group.consumer.session.timeout.ms"
            : "session.timeout.ms=" + setting("session.timeout.ms");
    }

    // ---- for the other commands ----

    String name() {
        return name;
    }

    String group() {
        return setting("group.id");
    }

    String id() {
        return call(same -> same.groupMetadata().memberId());
    }

    int generation() {
        return call(same -> same.groupMetadata().generationId());
    }

    String setting(String key) {
        return String.valueOf(config.values().get(key));
    }

    boolean isPolling() {
        return state == State.POLLING;
    }

    boolean isReadCommitted() {
        return setting("isolation.level").equals("read_committed");
    }

    boolean hasNewProtocol() {
        return setting("group.protocol").equalsIgnoreCase("consumer");
    }

    boolean knowsFewerPartitions(String topic, int count) {
        try {
            return call(same -> same.partitionsFor(topic, Duration.ZERO)).size() < count;
        } catch (TimeoutException noMetadata) {
            return false;
        }
    }

    boolean hasRead() {
        return hasRead;
    }

    List<TopicPartition> partitions() {
        return call(KafkaConsumer::assignment).stream().sorted(ClusterView.BY_NAME).toList();
    }

    /** Returns -1 while the consumer has none. */
    long position(TopicPartition partition) {
        try {
            return call(same -> same.assignment().contains(partition) ? same.position(partition, Duration.ZERO) : -1);
        } catch (TimeoutException | InvalidOffsetException notYet) {
            return -1;
        }
    }

    /** Looks up the id of a topic that this member reads, and reports if it has changed. */
    void updateTopicId(String topic) {
        ClusterView.topicId(topic).ifPresent(id -> {
            var before = topicIds.put(topic, id);
            if (before != null && !before.equals(id)) {
                background.events.add(topic + " was deleted and made again; by default, a consumer that asks for it creates it");
                background.events.add("a member that keeps its old position in " + topic + " can skip new records");
            }
        });
    }

    private String positions() {
        var each = partitions().stream().map(partition -> partition + " at " + position(partition)).toList();
        return each.isEmpty() ? "no partition" : Screen.list(each);
    }

    /** Closes the consumer without waiting for anything, because its cluster ends. */
    void discard() {
        thread.endCalls();
        close(Duration.ZERO);
    }

    private void close(Duration timeout) {
        forget();
        try {
            Wait.running("the consumer of " + name + " to close", () -> thread.run(() -> {
                state = State.GONE;
                consumer.close(CloseOptions.timeout(timeout));
            }));
        } catch (KafkaException lastRequestsFailed) {
            // it is closed all the same, and warnings() has the reason
        }
    }

    private void requireAlive() {
        if (state == State.GONE) {
            throw new IllegalStateException(name + " is gone; member(...) starts it again");
        }
    }

    private void forget() {
        background.members.remove(this);
        stopObserving.run();
    }

    private void giveUp() {
        state = State.GONE;
        forget();
        Screen.say("%s is stuck, probably in a callback of yours, so the shell has given up that consumer", name);
        Screen.say("it keeps its partitions for max.poll.interval.ms=%s, and its thread runs until /reset",
            setting("max.poll.interval.ms"));
    }

    // ---- the thread ----

    private void pollUntilGone() {
        while (state != State.GONE) {
            queuePoll().join();
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private CompletableFuture<?> queuePoll() {
        synchronized (loan) {
            return thread.submit(() -> {
                if (isPolling()) {
                    poll();
                }
                return null;
            });
        }
    }

    private void poll() {
        try {
            var records = consumer.poll(POLL);
            records.partitions().stream().map(TopicPartition::topic).distinct().forEach(this::updateTopicId);
            for (var record : records) {
                background.events.read(group(), name, topicIds.get(record.topic()), record);
                hasRead = true;
            }
        } catch (InterruptException afterCtrlC) {
            // the next poll continues
        } catch (RuntimeException | Error e) {                      // a learner's assignor throws a TodoError
            background.events.add("%s stops until resume(), because poll throws %s".formatted(name, Warnings.inWords(e)));
            state = isPolling() ? State.STALLED : state;
        }
    }

    private final class Rebalances implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            moved(Events.Kind.ASSIGNED, "gets", partitions);
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            moved(Events.Kind.REVOKED, "gives up", partitions);
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            moved(Events.Kind.LOST, "has lost", partitions);
        }

        private void moved(Events.Kind kind, String verb, Collection<TopicPartition> partitions) {
            if (state != State.GONE) {
                background.events.moved(kind, name, verb, partitions);
            }
        }
    }
}
