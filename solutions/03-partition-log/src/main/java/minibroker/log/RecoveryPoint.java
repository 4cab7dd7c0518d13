package minibroker.log;

import java.io.IOException;
import java.util.concurrent.Callable;
import minibroker.runtime.EventLoop;
import minibroker.segment.Segment;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The offset before which a log survives a power loss. Forces segments to disk in order to move it forward.
 *
 * <pre>
 *   | closed | closed | closed      | active …
 *                     ^ offset      ^ moves here after the worker has forced the third segment
 * </pre>
 *
 * <p>Invariant: everything before {@link #offset} was forced, including file names, so a start after a crash does not check it.
 * Therefore the offset moves forward only in the event that reports a completed force. Before the log is truncated to an
 * earlier offset, the checkpoint on disk is lowered ({@link Guard}). Otherwise, an old checkpoint would also cover records that
 * are written after the truncation. The same is done for a log that is opened with fewer records than its checkpoint covers.
 *
 * <p>After a failed force, nobody knows what is on disk, because Linux may drop the pages and report success for the next force.
 * Then the offset stays where it is, the log accepts no more appends, and the next start recovers everything after the offset.
 */
final class RecoveryPoint {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryPoint.class);

    /** Lowers the checkpoints on disk before other records take the offsets that they cover. */
    interface Guard {
        /** Lowers the recovery point to the first offset, and the log start and the high watermark to the second. */
        void beforeTruncation(long recoveryPoint, long newEnd) throws IOException;

        /** Makes sure that a start does not take the missing records for damage if the broker crashes while they are removed. */
        void beforeStartOver() throws IOException;

        /**
         * Lowers the offsets that were checkpointed after {@code end}. If the recovery point is one of them and the disk is full,
         * it throws and keeps the file, because an append can be retried.
         */
        void beforeFirstAppend(long recoveryPoint, long end) throws IOException;
    }

    private final LogFiles files;
    private final SegmentList segments;
    private final BackgroundTasks background;
    private final Guard guard;
    private long offset;
    private long requestedUpTo;              // the worker has the jobs that move the offset this far
    private int truncations;                 // a force that began before a truncation does not cover what is written after it
    private boolean directoryForced;         // segments force their own names, but not that of their directory
    private boolean isFirstAppend = true;
    private EventLoop.Timer flushTimer;
    private Exception failure;

    /** Recovery has forced all of {@code segments}, except the indexes of the active one. */
    RecoveryPoint(LogFiles files, SegmentList segments, BackgroundTasks background, Guard guard) {
        this.files = files;
        this.segments = segments;
        this.background = background;
        this.guard = guard;
        this.offset = segments.active().baseOffset();
    }

    long offset() {
        return offset;
    }

    void requireSound() throws IOException {
        if (failure != null) {
            throw new IOException(files.directory() + " accepts no appends, because forcing it to disk has failed", failure);
        }
    }

    /** Lets the worker force all closed segments. */
    void forceClosedLater() {
        forceLater(segments.active().baseOffset());
        forceNamesLater();
    }

    /** Lets the worker force the names of all segments. */
    void forceNamesLater() {
        var created = files.creations();
        background.onWorker(files::forceNames, () -> files.creationsForced(created),
                failure -> LOG.debug("Could not force the names in {}; the next roll will", files.directory(), failure));
    }

    private void forceLater(long end) {
        try {
            if (!directoryForced) {
                background.onWorker(files::forceDirectory, () -> directoryForced = true, this::failed);   // jobs run in order
            }
            var first = segments.indexOf(Math.max(offset, requestedUpTo));
            for (int i = first; i < segments.size() && segments.get(i).baseOffset() < end; i++) {
                forceLater(segments.get(i));
            }
        } catch (IOException e) {
            LOG.warn("Could not start to force {}; the next roll will try again: {}", files.directory(), e.toString());
        }
    }

    private void forceLater(Segment segment) throws IOException {
        var end = segment.nextOffset();
        var truncationsBefore = truncations;
        background.onWorker(segment.forceJob(), () -> forced(end, truncationsBefore), this::failed);
        requestedUpTo = end;
    }

    private void forced(long end, int truncationsBefore) {
        if (truncationsBefore == truncations && failure == null) {
            offset = Math.max(offset, end);
        }
    }

    private void failed(Exception e) {
        LOG.error("Could not force {} to disk; it accepts no more appends: {}", files.directory(), e.toString());
        failure = e;
    }

    /** Forces everything and waits for the disk. If only an index cannot be written, the log stays sound. */
    void forceNow() throws IOException {
        requireSound();
        if (!directoryForced) {
            force(files::forceDirectory);
            directoryForced = true;
        }
        for (int i = segments.indexOf(offset); i < segments.size(); i++) {
            force(segments.get(i).forceJob());
        }
        offset = segments.active().nextOffset();
    }

    /** Forces at least the records, because a full disk may have had room for a batch, but not for its index entries. */
    private void forceRecordsNow() throws IOException {
        try {
            forceNow();
        } catch (IOException e) {
            if (failure != null) {
                throw e;
            }
            force(this::forceWithoutIndexes);         // the offset stays, so a start after a crash rebuilds the indexes
        }
    }

    private Void forceWithoutIndexes() throws IOException {
        for (int i = segments.indexOf(offset); i < segments.size(); i++) {
            segments.get(i).file().force();
        }
        return files.forceNames();
    }

    private void force(Callable<Void> job) throws IOException {
        try {
            job.call();
        } catch (Exception e) {
            failed(e);
            throw e instanceof IOException diskError ? diskError : new IOException(e);
        }
    }

    /**
     * Lowers a checkpoint that is after the log's end. We don't do this when the log is opened, because the next start needs that
     * checkpoint to notice the loss if this run ends before it has told the cluster.
     */
    void beforeAppend() throws IOException {
        if (isFirstAppend) {
            guard.beforeFirstAppend(offset, segments.active().nextOffset());
            isFirstAppend = false;
        }
    }

    /**
     * Applies {@code flush.messages} and {@code flush.ms} after an append. With the first one, records must be on disk before
     * they are acknowledged, so the event loop waits. The second one only limits the time until then, so the worker does it.
     */
    void appended(LogSettings settings) throws IOException {
        if (segments.active().nextOffset() - offset >= settings.flushMessages()) {
            forceRecordsNow();
        } else if (settings.flushMs() != Long.MAX_VALUE && flushTimer == null) {
            flushTimer = background.in(settings.flushMs(), this::flushDue);
        }
    }

    /** Lets the worker force the records that were appended under the old {@code flush.ms}, because they may be overdue now. */
    void flushMsLowered() {
        if (flushTimer != null) {
            flushTimer.cancel();
            flushTimer = null;
        }
        var end = segments.active().nextOffset();
        if (!isFirstAppend && end > Math.max(offset, requestedUpTo)) {        // what a start has found is on disk already
            forceLater(end);
        }
    }

    private void flushDue() {
        flushTimer = null;
        forceLater(segments.active().nextOffset());
    }

    /**
     * Must be called before the log is truncated.
     *
     * @param intactTo everything before this offset does not change; after a crash, later files may be in any state
     * @param newEnd   the offset at which the log will continue
     */
    void beforeTruncation(long intactTo, long newEnd) throws IOException {
        files.settleSwap();
        guard.beforeTruncation(intactTo, newEnd);
        offset = Math.min(offset, intactTo);
        requestedUpTo = 0;
        truncations++;
    }

    /** Must be called instead before all segments are removed. */
    void beforeStartOver(long newStart) throws IOException {
        beforeTruncation(Math.min(newStart, segments.first().baseOffset()), newStart);
        guard.beforeStartOver();
    }

    /** Must be called when the log was emptied. Before its new start, there is nothing that a power loss could remove. */
    void startedOverAt(long logStartOffset) {
        offset = logStartOffset;
    }

    /** Cancels the timer, and ignores the results of jobs that are still running. */
    void stop() {
        truncations++;
        if (flushTimer != null) {
            flushTimer.cancel();
        }
    }
}
