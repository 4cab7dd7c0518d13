package brokerfromscratch.testkit.outside;

import brokerfromscratch.testkit.outside.History.Place;
import brokerfromscratch.testkit.outside.History.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The stock clients of the {@link Examination}. Each has a thread, tries again for ever, and tells the {@link History} what it
 * was told. They write little, and even less when they were served in this round. So a leader that was alone for a second can
 * have a longer journal than its successor, also on a computer on which a round takes a minute.
 */
final class Workload {
    static final String TOPIC = "readings";
    static final List<TopicPartition> PARTITIONS = IntStream.range(0, 3).mapToObj(i -> new TopicPartition(TOPIC, i)).toList();
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(200);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int RESTS_WHEN_SERVED = 10;
    private static final int POLLS_OF_A_REREAD = 6;
    private static final String CLERK = "clerk";

    /** The newest acknowledgement in a partition, and the round in which its reading was sent. */
    private record Latest(int round, long offset) {
    }

    private final Brokers brokers;
    private final StockClients clients;
    private final History history;
    private final List<Runnable> stoppers = new ArrayList<>();
    private final Map<Integer, Latest> latest = new ConcurrentHashMap<>();
    private final Set<String> readByGroup = ConcurrentHashMap.newKeySet();
    private final Set<Integer> everAway = ConcurrentHashMap.newKeySet();
    private final AtomicInteger round = new AtomicInteger();
    private volatile int committedInRound = -1;
    private volatile int rereadInRound = -1;
    private volatile boolean isStopped;
    private volatile String lastError = "";
    private int lastCommittedAt;                    // a node; only the clerk's thread uses it

    Workload(Brokers brokers, History history) {
        this.brokers = brokers;
        this.clients = new StockClients(brokers);
        this.history = history;
    }

    void start() {
        brokers.atTheEnd(() -> {
            isStopped = true;
            stoppers.forEach(Runnable::run);
        });
        List.of("ship 1", "ship 2").forEach(this::startProducer);
        List.of("member1", "member2").forEach(this::startMember);
        startRereader();
        startClerk();
    }

    // ---- how far they are ----

    /** From now on, only work counts that begins after this call. */
    void nextRound() {
        round.incrementAndGet();
    }

    /** Returns what has not happened yet in this round. */
    List<String> missing() {
        var missing = new ArrayList<String>();
        PARTITIONS.stream().filter(each -> latestIn(each).round() < round.get()).forEach(each -> missing.add("write to " + each));
        if (committedInRound < round.get()) {
            missing.add("commit an offset and fetch it");
        }
        if (rereadInRound < round.get()) {
            missing.add("read from the beginning");
        }
        return missing;
    }

    private Latest latestIn(TopicPartition partition) {
        return latest.getOrDefault(partition.partition(), new Latest(-1, -1));
    }

    long unreadByGroup(Set<String> values) {
        return values.stream().filter(value -> !readByGroup.contains(value)).count();
    }

    /** Returns a sentence about the last exception of a client, or nothing. */
    String lastError() {
        return lastError;
    }

    /** Notes that a node may get out of date. Call this before it is paused or cut off. */
    void willMissNews(int node) {
        everAway.add(node);
    }

    /** Returns all values up to the newest acknowledged ones. A new consumer reads them, in the thread of the caller. */
    Set<String> readAll(Runnable watch) {
        var unread = new HashSet<Place>();
        PARTITIONS.forEach(each -> unread.add(new Place(each.partition(), latestIn(each).offset())));
        var values = new HashSet<String>();
        var consumer = clients.consumer("last", Map.of());
        consumer.assign(PARTITIONS);
        brokers.await("what a new consumer reads in the end", "the whole topic", () -> {
            read(consumer).forEach((place, value) -> {
                values.add(value);
                unread.removeIf(end -> end.partition() == place.partition() && end.offset() <= place.offset());
            });
            watch.run();
            return unread.isEmpty();
        }, () -> "it does not get to " + unread, "Below, look for a request that the consumer repeats.");
        return values;
    }

    // ---- the clients ----

    /**
     * A stock producer is idempotent, and has acks=all. These wait for each response, because Kafka's snapshots keep only the
     * last batch of a producer: after a kill, it can refuse the retry of an older one, which is then stored under a new epoch.
     * And they never bootstrap again, because a client then forgets the leader epochs. It would believe an old leader that
     * wakes up, which refuses the retry in the same way.
     */
    private void startProducer(String name) {
        var producer = clients.producer(Map.of("max.in.flight.requests.per.connection", 1, "metadata.recovery.strategy", "none"));
        var numbers = new AtomicInteger();
        repeat(name, () -> {
            var reading = new Reading(name, numbers.getAndIncrement());
            var partition = reading.number() % PARTITIONS.size();
            var sentIn = round.get();
            producer.send(new ProducerRecord<>(TOPIC, partition, name, reading.toString()), (where, error) -> {
                if (error != null) {
                    note(name, error);
                    return;
                }
                history.acknowledged(reading, new Place(partition, where.offset()));
                latest.merge(partition, new Latest(where.hasOffset() ? sentIn : -1, where.offset()),
                    (old, fresh) -> fresh.round() >= old.round() ? fresh : old);
            });
            rest(PARTITIONS.stream().allMatch(each -> latestIn(each).round() == sentIn), sentIn);
        });
    }

    /** If its JoinGroup goes to a paused node, a member waits five seconds longer than {@code max.poll.interval.ms}. */
    private void startMember(String name) {
        var member = clients.consumer(name, Map.of("group.id", "monitor", "enable.auto.commit", true,
            "auto.commit.interval.ms", 3_000, "max.poll.interval.ms", 6_000));
        member.subscribe(List.of(TOPIC));
        repeatWith(member, name, () -> readByGroup.addAll(read(member).values()));
    }

    /** Reads the topic again and again, because each leader may have another version of its beginning. */
    private void startRereader() {
        var consumer = clients.consumer("rereader", Map.of("fetch.max.wait.ms", (int) POLL.toMillis()));
        consumer.assign(PARTITIONS);
        repeatWith(consumer, "rereader", () -> {
            var begunIn = round.get();
            PARTITIONS.forEach(each -> consumer.seek(each, 0));
            for (int polls = 0; polls < POLLS_OF_A_REREAD; polls++) {
                if (read(consumer).keySet().stream().anyMatch(place -> place.partition() == 0)) {
                    rereadInRound = begunIn;
                }
            }
        });
    }

    private Map<Place, String> read(Consumer<String, String> consumer) {
        var values = new HashMap<Place, String>();
        for (var record : consumer.poll(POLL)) {
            var place = new Place(record.partition(), record.offset());
            history.read("" + record.value(), place);
            values.put(place, "" + record.value());
        }
        return values;
    }

    /** Commits numbers that are all different, in a group of its own, and asks for them after each commit. */
    private void startClerk() {
        var clerk = clients.consumer(CLERK, Map.of("group.id", CLERK));
        clerk.assign(PARTITIONS);                   // only so that it may poll, which it must for the outcome of a commit
        PARTITIONS.forEach(each -> clerk.seek(each, 0));
        clerk.pause(PARTITIONS);
        var numbers = new AtomicInteger();
        repeatWith(clerk, CLERK, () -> {
            fetchOffsets(clerk);                    // if it throws, no commit follows, so a late response is still up to date
            var begunIn = round.get();
            if (commit(clerk, numbers.incrementAndGet())) {
                fetchOffsets(clerk);
                committedInRound = begunIn;
            }
            rest(committedInRound == begunIn, begunIn);
        });
    }

    /** Only commitAsync sends a commit exactly once. With a retry, a first try of unknown outcome would be hidden. */
    private boolean commit(Consumer<String, String> clerk, int offset) {
        var partition = PARTITIONS.get(offset % PARTITIONS.size());
        var isAcknowledged = new CompletableFuture<Boolean>();
        try {
            clerk.commitAsync(Map.of(partition, new OffsetAndMetadata(offset)), (all, e) -> isAcknowledged.complete(e == null));
            while (!isAcknowledged.isDone()) {
                clerk.poll(Duration.ofMillis(20));
            }
        } finally {
            if (isAcknowledged.getNow(false)) {
                history.commitAcknowledged(partition.partition(), offset);
                lastCommittedAt = lastNodeFor(ApiKeys.OFFSET_COMMIT);
            } else {
                history.commitUnknown(partition.partition(), offset);
            }
        }
        return isAcknowledged.join();
    }

    /**
     * A coordinator that was paused or cut off answers from its old state until it learns of its successor, also in Apache
     * Kafka. So the answer of such a node counts only if that node has acknowledged the last commit.
     */
    private void fetchOffsets(Consumer<String, String> clerk) {
        var offsets = clerk.committed(Set.copyOf(PARTITIONS));
        var node = lastNodeFor(ApiKeys.OFFSET_FETCH);
        if (node >= 0 && (node == lastCommittedAt || !everAway.contains(node))) {
            for (var each : PARTITIONS) {
                var offset = offsets.get(each);
                history.offsetFetched(each.partition(), offset == null ? History.NO_COMMIT : offset.offset());
            }
        }
    }

    private int lastNodeFor(ApiKeys api) {
        return brokers.transcript().lastNodeThatAnswered(Wiretap.CLIENT + "-" + CLERK, api);
    }

    // ---- their threads ----

    private void rest(boolean wasServed, int inRound) {
        var left = wasServed ? RESTS_WHEN_SERVED : 1;
        do {
            LockSupport.parkNanos(BETWEEN_WRITES.toNanos());
        } while (--left > 0 && round.get() == inRound && !isStopped);
    }

    /** Repeats work with a consumer. Stopping waits for that thread, because another one then closes the consumer. */
    private void repeatWith(Consumer<String, String> consumer, String name, Runnable work) {
        var ended = repeat(name, work);
        stoppers.add(() -> {
            consumer.wakeup();
            ended.join();
        });
    }

    private CompletableFuture<Void> repeat(String name, Runnable work) {
        return CompletableFuture.runAsync(() -> {
            while (!isStopped) {
                try {
                    work.run();
                } catch (KafkaException | IllegalStateException | IllegalArgumentException e) {
                    note(name, e);
                    LockSupport.parkNanos(isStopped ? 0 : POLL.toNanos());
                }
            }
        }, task -> {
            var thread = new Thread(task, name);
            thread.setDaemon(true);
            thread.start();
        });
    }

    private void note(String client, Exception error) {
        lastError = " The last exception of a client was in %s: %s".formatted(client, StockClients.rootOf(error));
    }
}
