package minibroker.idempotence;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Limits how many producers all logs of a broker remember together, and chooses the one to forget when there are too many.
 *
 * <pre>
 *   a batch ──▶ the newest producers of its log ──▶ the older ones of all logs, by age ──▶ forgotten
 *           └─▶ with an open transaction: never forgotten
 * </pre>
 *
 * <p>Without a limit, a client that invents producer ids could fill the heap. But the retry of a forgotten producer is stored
 * again, so above the usual number, only producers whose last batch is older than {@link #RETRY_MS} are forgotten, the oldest
 * first. The order in which the broker reads its logs plays no part.
 *
 * <p>At three times the usual number, the producers take about half of the heap, and a leader refuses new ones. Coordinators,
 * followers and a replay can't refuse, so at four times that number, even a producer that may still retry is forgotten.
 *
 * <p>An age can be wrong, because it may come from a client's clock ({@link LimitedProducerState}). The order within one log is
 * always right. So a quarter of the usual number is divided among the logs, and each keeps its newest producers there, whatever
 * their age. Kafka has no limit; KIP-936 proposes one. Loop thread only.
 */
final class ProducerLimit {
    /** Heap memory for a typical producer, and for its places in the maps. */
    static final int BYTES_PER_PRODUCER = 512;
    /** Java's producer retries for two minutes by default, and librdkafka's for five. A timestamp may be ten seconds early. */
    static final long RETRY_MS = 310_000;
    static final int REFUSING_FACTOR = 3;
    private static final int FORGETTING_FACTOR = 4;
    private static final int MAX_FORGOTTEN_PER_BATCH = 1_000;          // a hundred thousand would hold up all clients

    /**
     * The last batch of a producer in one log.
     *
     * @param endOffset the first offset after the batch
     * @param writtenMs when it was written, as far as this broker can tell. It never decreases within a log
     * @param seenMs    when this broker has written, copied or replayed it
     * @param isOpen    true if it belongs to a transaction that has no marker yet
     */
    record LastBatch(Log log, ProducerEntry entry, long endOffset, long writtenMs, long seenMs, boolean isOpen) {
        boolean mayBeRetried(long nowMs) {
            return nowMs - writtenMs < RETRY_MS;
        }
    }

    /** A log that shares the limit. */
    static final class Log {
        private final String name;
        private final ProducerState state;
        private final Consumer<ProducerEntry> whenWritten;
        private final Map<ProducerEntry, LastBatch> newest = new LinkedHashMap<>();       // in the order of the log
        private final Set<Long> producerIds = new TreeSet<>();                            // of all that it remembers

        private Log(String name, ProducerState state, Consumer<ProducerEntry> whenWritten) {
            this.name = name;
            this.state = state;
            this.whenWritten = whenWritten;
        }

        String name() {
            return name;
        }

        boolean knows(long producerId) {
            return producerIds.contains(producerId);
        }
    }

    private static final Comparator<LastBatch> OLDEST_FIRST = Comparator.comparingLong(LastBatch::writtenMs)
            .thenComparingLong(LastBatch::endOffset).thenComparing(batch -> batch.log().name)
            .thenComparingLong(batch -> batch.entry().producerId());

    private final long usualProducers;
    private final Consumer<LastBatch> whenForcedOut;
    private final Map<ProducerState, Log> logs = new LinkedHashMap<>();
    private final Map<ProducerEntry, LastBatch> all = new LinkedHashMap<>();
    private final TreeSet<LastBatch> older = new TreeSet<>(OLDEST_FIRST);
    private long newestPerLog;
    private int open;                        // the sum over all logs

    ProducerLimit(long usualProducers) {
        this(usualProducers, batch -> {});
    }

    /** @param usualProducers at least one producer is remembered in any case */
    ProducerLimit(long usualProducers, Consumer<LastBatch> whenForcedOut) {
        this.usualProducers = Math.max(1, usualProducers);
        this.whenForcedOut = whenForcedOut;
    }

    // ---- logs ----

    /** Adds a log. {@code whenWritten} receives each of its producers that has written, and must {@link #remember} it. */
    Log add(String name, ProducerState state, Consumer<ProducerEntry> whenWritten) {
        var log = new Log(name, state, whenWritten);
        logs.put(state, log);
        divideAmongLogs();
        return log;
    }

    /** Removes a log, which must have forgotten its producers. */
    void remove(Log log) {
        logs.remove(log.state);
        divideAmongLogs();
    }

    private void divideAmongLogs() {
        var before = newestPerLog;
        newestPerLog = usualProducers / 4 / Math.max(1, logs.size());
        if (newestPerLog < before) {
            logs.values().forEach(log -> keepNewest(log, newestPerLog));
        }
    }

    private void keepNewest(Log log, long count) {
        while (log.newest.size() > count) {
            older.add(log.newest.remove(log.newest.keySet().iterator().next()));
        }
    }

    // ---- producers ----

    /** Called when the producer {@code entry} has written to the log of {@code state}. Only logs that were added are limited. */
    void written(ProducerEntry entry, ProducerState state) {
        var log = logs.get(state);
        if (log != null) {
            log.whenWritten.accept(entry);
        }
    }

    /** Replaces the last batch of a producer, and forgets other producers if there are too many. */
    void remember(LastBatch batch) {
        var before = all.put(batch.entry(), batch);
        if (before == null) {
            batch.log().producerIds.add(batch.entry().producerId());
        } else {
            takeOut(before);
        }
        if (batch.isOpen()) {
            open++;
        } else {
            batch.log().newest.put(batch.entry(), batch);
            keepNewest(batch.log(), newestPerLog);
        }
        var staying = batch.isOpen() ? open : open + 1;
        for (int i = 0; i < MAX_FORGOTTEN_PER_BATCH && all.size() > Math.max(usualProducers, staying); i++) {
            var oldest = oldestExcept(batch);
            if (oldest.mayBeRetried(batch.seenMs()) && Math.ceilDiv(all.size(), FORGETTING_FACTOR) <= usualProducers) {
                return;
            }
            oldest.log().state.forget(oldest.entry());
            whenForcedOut.accept(oldest);
        }
    }

    /** Returns the next batch to forget. {@code written} may be null. */
    private LastBatch oldestExcept(LastBatch written) {
        if (older.isEmpty() || older.size() == 1 && older.first() == written) {        // open transactions have taken the room
            logs.values().forEach(log -> keepNewest(log, 0));
        }
        return older.first() == written ? older.higher(written) : older.first();
    }

    /** Called when a log has forgotten the producer {@code entry}. */
    void forgotten(ProducerEntry entry) {
        var batch = all.remove(entry);
        if (batch != null) {
            batch.log().producerIds.remove(entry.producerId());
            takeOut(batch);
        }
    }

    private void takeOut(LastBatch batch) {
        if (batch.isOpen()) {
            open--;
        } else if (batch.log().newest.remove(batch.entry()) == null) {
            older.remove(batch);
        }
    }

    /** Returns true if the heap has room for a new producer, or if another one can be forgotten for it. */
    boolean hasRoom(long nowMs) {
        if (all.size() / REFUSING_FACTOR < usualProducers) {
            return true;
        }
        return open < all.size() && !oldestExcept(null).mayBeRetried(nowMs);
    }

    /** Returns true if the producer's last batch was written after the first time, or seen after the second one. */
    boolean isActive(ProducerEntry entry, long writtenAfterMs, long seenAfterMs) {
        var batch = all.get(entry);
        return batch != null && (batch.writtenMs() > writtenAfterMs || batch.seenMs() > seenAfterMs);
    }

    /** Returns the producers that one log remembers. */
    Stream<ProducerEntry> producersOf(Log log) {
        return all.values().stream().filter(batch -> batch.log() == log).map(LastBatch::entry);
    }
}
