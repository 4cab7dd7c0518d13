package minibroker.compaction;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import minibroker.log.LogDirectory;
import minibroker.log.LogSettings;
import minibroker.log.PartitionLog;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.StorageFile;
import minibroker.segment.Segment;
import minibroker.segment.SegmentSlice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts one log once. Reads its dirty part, then all of it, and writes what is still needed into new segments.
 *
 * <pre>
 *   worker   remember  remember …            clean  clean …                  clean  clean …
 *   loop                          new segment                replaces group 1                replaces group 2
 * </pre>
 *
 * <p>The worker reads one buffer in each step. Between two steps the loop looks whether the log is still the same: it may have
 * been deleted, cut, or shortened by retention, or its settings may have changed. Then the compaction ends, and what was replaced
 * so far stays. A crash leaves each group of segments as it was or replaced, see {@link PartitionLog#replaceSegments}.
 *
 * <p>Loop thread, except for the steps. The loop uses no field that a step changes before that step is over.
 */
final class Compaction {
    private static final Logger LOG = LoggerFactory.getLogger(Compaction.class);
    static final long RETRY_MS = 600_000;

    /** Runs on the loop. */
    @FunctionalInterface
    private interface Continuation {
        void run() throws IOException;
    }

    private final Environment env;
    private final EventLoop loop;
    private final LogDirectory logs;
    private final CleanerSettings settings;
    private final CleanableLog cleanable;
    private final PartitionLog log;
    private final BooleanSupplier isOpen;
    private final Runnable whenDone;
    private final int cuts;
    private final LogSettings plannedWith;
    private final int maxBatchBytes;
    private final List<Segment> segments;                    // the cleanable part, as it was at the beginning
    private final BatchCleaner cleaner;
    private final List<StorageFile> files = new ArrayList<>();           // in use by the worker
    private SegmentBatches source;
    private long notReplacedFrom;
    private SegmentGroups groups;                            // not replaced yet
    private CleanedSegments fresh;                           // take the place of the current group
    private long bytesBefore;
    private long bytesAfter;

    /**
     * @param heapBytes an eighth of it at most is for keys, and a sixteenth each for a batch, a record and their copy
     * @param others    how far all other replicas are compacted
     * @param isOpen    false when the log was closed or deleted
     */
    Compaction(Environment env, EventLoop loop, LogDirectory logs, CleanerSettings settings, long heapBytes,
            CleanableLog cleanable, long others, BooleanSupplier isOpen, Runnable whenDone) {
        this.env = env;
        this.loop = loop;
        this.logs = logs;
        this.settings = settings;
        this.cleanable = cleanable;
        this.log = cleanable.log();
        this.isOpen = isOpen;
        this.whenDone = whenDone;
        this.cuts = cleanable.cuts();
        this.plannedWith = log.settings();
        this.maxBatchBytes = (int) Math.min(Integer.MAX_VALUE, heapBytes / 16);
        var nowMs = env.clock().wallMs();
        this.segments = cleanable.cleanableSegments(nowMs);
        this.notReplacedFrom = segments.get(0).baseOffset();
        var endOffset = segments.get(segments.size() - 1).nextOffset();
        this.cleaner = new BatchCleaner(log, cleanable.firstDirtyOffset(), endOffset, cleanable.compactedEverywhere(others),
                nowMs, Math.min(settings.dedupeBufferBytes(), heapBytes / 8), maxBatchBytes);
    }

    void start() {
        read(segments.stream().filter(segment -> segment.nextOffset() > cleanable.firstDirtyOffset()).toList());
        repeat(this::remember, this::cleanAll);
    }

    private boolean remember() throws IOException {
        var batches = source.next();
        return batches.hasRemaining() && cleaner.remember(batches);
    }

    private void cleanAll() throws IOException {
        groups = new SegmentGroups(segments.stream().filter(segment -> segment.baseOffset() < cleaner.compactedEndOffset())
                .toList(), log.settings().segmentBytes());
        cleanNextGroup();
    }

    private void cleanNextGroup() throws IOException {
        if (!groups.hasNext()) {
            LOG.info("Compacted {} up to offset {}: {} bytes became {}",
                    log.partition().topicPartition(), cleaner.compactedEndOffset(), bytesBefore, bytesAfter);
            cleanable.compactedUpTo(cleaner.compactedEndOffset(), env.clock().wallMs());
            end();
            return;
        }
        var group = groups.next();
        notReplacedFrom = group.get(0).baseOffset();
        read(group);
        fresh = new CleanedSegments(log, notReplacedFrom);
        repeat(this::clean, () -> complete(group));
    }

    private boolean clean() throws IOException {
        var batches = source.next();
        fresh.append(cleaner.clean(batches));
        return batches.hasRemaining();
    }

    private void complete(List<Segment> group) throws IOException {
        var removedLastBatch = cleaner.removedLastBatch();
        if (removedLastBatch.isPresent()) {
            fresh.endWith(removedLastBatch.get(), groups);
        }
        repeat(() -> {
            fresh.seal();
            return false;
        }, () -> replace(group));
    }

    private void replace(List<Segment> group) {
        bytesBefore += bytesOf(group);
        bytesAfter += bytesOf(fresh.all());
        logs.replaceSegments(log, group, fresh.all(), (replaced, failure) -> {
            if (replaced) {
                fresh.tailInLog().ifPresent(this::handOver);
                fresh = null;
            }
            proceed(failure, replaced ? this::cleanNextGroup : this::end);
        });
    }

    private void handOver(Segment tail) {
        groups.beginWith(tail);
        bytesBefore -= tail.sizeBytes();                     // it is counted with the next group
        bytesAfter -= tail.sizeBytes();
    }

    private static long bytesOf(List<Segment> some) {
        return some.stream().mapToLong(Segment::sizeBytes).sum();
    }

    // ---- steps ----

    private void read(List<Segment> next) {
        releaseFiles();
        next.forEach(segment -> files.add(segment.file().retain()));
        source = new SegmentBatches(next.stream().map(segment -> new SegmentSlice(segment.file(), 0, (int) segment.sizeBytes()))
                .toList(), settings.ioBufferBytes(), maxBatchBytes);
    }

    /** Done by the worker: when the last owner of a replaced file releases it, freeing its disk space can take 200 ms. */
    private void releaseFiles() {
        var released = List.copyOf(files);
        files.clear();
        env.worker().runLong(() -> {
            released.forEach(StorageFile::release);
            return null;
        }, (nothing, failure) -> {});
    }

    /** Runs {@code step} on the worker until it returns false, then {@code next} on the loop. */
    private void repeat(Callable<Boolean> step, Continuation next) {
        env.worker().runLong(step, (more, failure) -> proceed(failure, () -> {
            if (more) {
                var pauseMs = 1000.0 * settings.ioBufferBytes() / settings.maxBytesPerSecond();
                loop.schedule((long) pauseMs, () -> repeat(step, next));
            } else {
                next.run();
            }
        }));
    }

    /** Continues after the worker's turn, unless that has failed or the log has changed. */
    private void proceed(Exception failure, Continuation next) {
        try {
            if (isOutdated()) {
                end();
            } else if (failure != null) {
                failed(failure);
            } else {
                next.run();
            }
        } catch (IOException e) {
            failed(e);
        }
    }

    private boolean isOutdated() {
        return !isOpen.getAsBoolean() || cleanable.cuts() != cuts || log.segments().get(0).baseOffset() > notReplacedFrom
                || !log.settings().compactsLike(plannedWith);
    }

    private void failed(Exception failure) {
        LOG.error("{} could not be compacted; the next attempt is in {} s: {}", log.partition().topicPartition(), RETRY_MS / 1000,
                failure.toString(), failure instanceof IOException ? null : failure);      // a stack trace only for a bug
        cleanable.notBefore(env.clock().wallMs() + RETRY_MS);
        end();
    }

    private void end() {
        releaseFiles();
        if (fresh == null) {
            whenDone.run();
            return;
        }
        env.worker().runLong(
                () -> {
                    fresh.delete();
                    return null;
                },
                (nothing, failure) -> {
                    if (failure != null && isOpen.getAsBoolean()) {
                        // Another new segment could find these files, and take them for its own.
                        LOG.error("{} is not compacted any more before a restart: {}", log.partition().topicPartition(),
                                failure.toString());
                        cleanable.notBefore(Long.MAX_VALUE);
                    }
                    whenDone.run();
                });
    }
}
