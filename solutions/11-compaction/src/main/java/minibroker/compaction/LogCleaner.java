package minibroker.compaction;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.ToLongFunction;
import minibroker.log.LogDirectory;
import minibroker.log.OffsetCheckpoint;
import minibroker.log.PartitionLog;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts the logs of a broker, one after the other. Each round takes the logs that need it, beginning with the largest share of
 * dirty bytes. Looking at all logs again after each compaction would take too long if there are thousands.
 *
 * <p>How far each log is compacted is known in memory, and written to a file when the broker stops. After a crash all logs count
 * as dirty again. Kafka writes that file, {@code cleaner-offset-checkpoint}, after each compaction, and so has to correct it
 * whenever a log is cut.
 *
 * <p>Loop thread only. Kafka: {@code LogCleaner} and {@code LogCleanerManager}.
 */
public final class LogCleaner {
    private static final Logger LOG = LoggerFactory.getLogger(LogCleaner.class);
    private static final String CHECKPOINT = "cleaner-offset-checkpoint";

    private final Environment env;
    private final EventLoop loop;
    private final LogDirectory logs;
    private final CleanerSettings settings;
    private final long heapBytes;
    private final OffsetCheckpoint checkpoint;
    private final Map<TopicIdPartition, CleanableLog> cleanable = new LinkedHashMap<>();
    private final Queue<CleanableLog> round = new ArrayDeque<>();
    private ToLongFunction<TopicIdPartition> others = partition -> Long.MAX_VALUE;
    private boolean stopped;

    /** @param heapBytes how much memory this process may use; compaction takes a part of it */
    public LogCleaner(Environment env, EventLoop loop, LogDirectory logs, CleanerSettings settings, long heapBytes) {
        this.env = env;
        this.loop = loop;
        this.logs = logs;
        this.settings = settings;
        this.heapBytes = heapBytes;
        this.checkpoint = new OffsetCheckpoint(env.storage(), CHECKPOINT);
    }

    /**
     * Keeps tombstones and markers until the other replicas are compacted past them.
     *
     * @param othersUpTo returns how far all of them are compacted, or {@code Long.MAX_VALUE} if there are none
     */
    public void waitForReplicas(ToLongFunction<TopicIdPartition> othersUpTo) {
        others = othersUpTo;
    }

    /** Returns how far a log is known to be compacted, or 0. */
    public long compactedUpTo(TopicIdPartition partition) {
        var log = cleanable.get(partition);
        return log == null || !isOpen(log.log()) ? 0 : log.firstDirtyOffset();
    }

    /** Begins to compact. Call before the logs are opened: what the checkpoint says about a log is true only until it is cut. */
    public void start() throws IOException {
        if (logs.wasStoppedCleanly()) {
            checkpoint.read();
        }
        env.storage().delete(CHECKPOINT);
        logs.onOpened(log -> add(log, checkpoint.onDisk(log.partition().topicPartition())));
        lookAgain();
    }

    /** Ends all compaction. Call before the logs are closed. */
    public void stop() throws IOException {
        cleanable.values().removeIf(known -> !isOpen(known.log()));          // another log may have its name by now
        stopped = true;
        var offsets = new LinkedHashMap<TopicPartition, Long>();
        cleanable.values().forEach(log -> offsets.put(log.log().partition().topicPartition(), log.firstDirtyOffset()));
        checkpoint.writeNow(offsets);
    }

    private void add(PartitionLog log, long firstDirtyOffset) {
        if (log.settings().compacted() && !cleanable.containsKey(log.partition())) {
            var added = new CleanableLog(log, firstDirtyOffset);
            added.compactedUpTo(added.firstDirtyOffset(), env.clock().wallMs());       // by an earlier process
            cleanable.put(log.partition(), added);
        }
    }

    private boolean isOpen(PartitionLog log) {
        return !stopped && logs.log(log.partition()).orElse(null) == log;
    }

    private void compactNext() {
        if (stopped) {
            return;
        }
        var nowMs = env.clock().wallMs();
        while (!round.isEmpty() && !(isOpen(round.element().log()) && round.element().urgency(nowMs) > 0)) {
            round.remove();                                  // it has changed since the round began
        }
        if (round.isEmpty()) {
            beginRound(nowMs);
        }
        Optional.ofNullable(round.poll()).ifPresentOrElse(this::compact, this::lookAgain);
    }

    private void compact(CleanableLog next) {
        try {
            new Compaction(env, loop, logs, settings, heapBytes, next, others.applyAsLong(next.log().partition()),
                    () -> isOpen(next.log()), this::compactNext).start();
        } catch (UncheckedIOException e) {
            LOG.error("{} is not compacted, because its aborted transactions cannot be read: {}", next.log().partition(),
                    e.toString());
            next.notBefore(env.clock().wallMs() + Compaction.RETRY_MS);
            lookAgain();
        }
    }

    private void lookAgain() {
        if (settings.enabled()) {
            loop.schedule(settings.backoffMs(), this::compactNext);
        }
    }

    private void beginRound(long nowMs) {
        cleanable.values().removeIf(known -> !isOpen(known.log()));
        logs.logs().forEach(log -> add(log, 0));
        cleanable.values().stream().map(log -> Map.entry(log, log.urgency(nowMs)))
                .filter(urgency -> urgency.getValue() > 0)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .forEach(urgency -> round.add(urgency.getKey()));
    }
}
