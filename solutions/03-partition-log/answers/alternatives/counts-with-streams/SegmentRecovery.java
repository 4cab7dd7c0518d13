package minibroker.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import minibroker.segment.Segment;
import minibroker.segment.SegmentNames;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the segments in a directory, and repairs what a crash has left.
 *
 * <pre>
 *            recoveryPoint                                              every byte before it was forced to disk
 *                 v
 *   | trusted | checked batch by batch | … |
 *                       x                     an incomplete batch, or the next segment does not begin where this one ends:
 *                       |- truncated here, later segments are removed -|
 * </pre>
 *
 * Batches after a gap cannot be trusted, so the result is always a prefix of what was written. Kafka: {@code LogLoader}, which
 * does not look for gaps between segments, because its compaction leaves some. Ours leaves none.
 */
final class SegmentRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentRecovery.class);

    private final LogFiles files;
    private final LogSettings settings;
    private final List<Segment> segments = new ArrayList<>();

    private SegmentRecovery(LogFiles files, LogSettings settings) {
        this.files = files;
        this.settings = settings;
    }

    /**
     * Returns the repaired segments; the last one is ready for appends. All recovered segments are forced, so a second crash
     * cannot restore what was truncated after the first one.
     *
     * @param recoveryPoint first offset that may not have been forced; {@link Long#MAX_VALUE} after a clean shutdown
     * @param emptyLogStart where a log without segments begins
     * @param neededEnd     throws before anything is truncated if the log would end before this offset
     */
    static SegmentList run(LogFiles files, LogSettings settings, long recoveryPoint, long emptyLogStart, long neededEnd)
            throws IOException {
        var recovery = new SegmentRecovery(files, settings);
        try {
            recovery.run(recoveryPoint, emptyLogStart, neededEnd);
            return new SegmentList(recovery.segments);
        } catch (IOException | RuntimeException e) {
            recovery.segments.forEach(Segment::release);
            throw e;
        }
    }

    private void run(long recoveryPoint, long emptyLogStart, long neededEnd) throws IOException {
        new SegmentSwap(files).finish();
        deleteLeftovers();
        openAll();
        if (neededEnd > emptyLogStart) {
            requireSoundUpTo(neededEnd);
        }
        if (segments.isEmpty()) {
            segments.add(files.create(emptyLogStart, settings));
        } else {
            recoverFrom(firstDoubtful(recoveryPoint));
        }
    }

    /**
     * Deletes files of removed segments that the last run had no time to delete, and files whose log file is missing. Forces the
     * deletion: if a derived state's file reappeared, it could be taken for that of a new segment with the same base offset.
     */
    private void deleteLeftovers() throws IOException {
        var logs = files.baseOffsets(SegmentNames.LOG);
        var found = false;
        for (var name : files.names()) {
            if (name.endsWith(SegmentNames.DELETED) || isOrphan(name, logs)) {
                files.storage().delete(files.path(name));
                found = true;
            }
        }
        if (found) {
            files.forceNames();
        }
    }

    private boolean isOrphan(String name, List<Long> logs) {
        var baseOffset = SegmentNames.baseOffsetOf(name);
        return baseOffset.isPresent() && !logs.contains(baseOffset.getAsLong())
                && (name.endsWith(SegmentNames.INDEX) || name.endsWith(SegmentNames.TIME_INDEX)
                        || files.stateSuffixes().stream().anyMatch(name::endsWith));
    }

    private void openAll() throws IOException {
        for (var baseOffset : files.baseOffsets(SegmentNames.LOG)) {
            var segment = files.open(baseOffset, settings);
            if (isLeftover(segment)) {
                LOG.warn("Recovery removes {}: it is empty, and does not begin where the log before it ends", segment);
                files.delete(List.of(files.remove(segment)));
            } else {
                segments.add(segment);
            }
        }
    }

    /**
     * Returns true for an empty segment that does not begin where the one before it ends. It was created when the disk was full,
     * and then the other one grew. If it stayed, recovery would find a gap and remove all segments after it, too.
     */
    private boolean isLeftover(Segment segment) {
        return !segments.isEmpty() && segment.file().size() == 0
                && segments.get(segments.size() - 1).nextOffset() != segment.baseOffset();
    }

    private void requireSoundUpTo(long neededEnd) throws IOException {
        if (segments.isEmpty()) {
            throw damaged("has no segments", neededEnd);
        }
        var end = segments.get(0).baseOffset();
        for (var segment : segments) {
            if (segment.baseOffset() == end) {
                end = segment.soundEnd();
            }
        }
        if (end < neededEnd) {
            throw damaged("is undamaged up to offset " + end, neededEnd);
        }
    }

    private IOException damaged(String what, long neededEnd) {
        return new IOException(("%s/%s %s, but was committed up to %d. Nothing was changed: restore its files from a copy, "
                + "or rename the directory to continue without its data")
                .formatted(files.storage().location(), files.directory(), what, neededEnd));
    }

    /** Returns the index of the first segment to check: the one with the recovery point, or an earlier damaged one. */
    private int firstDoubtful(long recoveryPoint) {
        return (int) IntStream.range(0, segments.size())
                .takeWhile(index -> isBelievable(index, recoveryPoint))
                .count();
    }

    private boolean isBelievable(int index, long recoveryPoint) {
        var segment = segments.get(index);
        return !segment.needsRecovery()
                && endsWhereTheNextBegins(index)
                && segment.nextOffset() <= recoveryPoint;
    }

    /** Returns true if there is no gap after this segment. This is always true for the last one. */
    private boolean endsWhereTheNextBegins(int index) {
        return index + 1 == segments.size() || segments.get(index).nextOffset() == segments.get(index + 1).baseOffset();
    }

    /** Recovers all segments from this one on. The log ends at the first gap. */
    private void recoverFrom(int first) throws IOException {
        for (int index = first; index < segments.size(); index++) {
            var segment = segments.get(index);
            recover(segment);
            segment.force();
            if (!endsWhereTheNextBegins(index)) {
                removeFrom(index + 1);
                return;
            }
        }
    }

    private void recover(Segment segment) throws IOException {
        var removedBytes = segment.recover((header, position) -> {});
        if (removedBytes > 0) {
            LOG.warn("Recovery removed {} bytes from {}/{}; the log continues at offset {}",
                    removedBytes, files.directory(), segment.fileNames().get(0), segment.nextOffset());
        }
    }

    /**
     * Removes this segment and all after it from the log. The last one is removed first, so a crash in between leaves a shorter
     * log, but no gap.
     */
    private void removeFrom(int index) throws IOException {
        var gone = new ArrayList<LogFiles.RemovedFiles>();
        while (segments.size() > index) {
            var last = segments.remove(segments.size() - 1);
            LOG.warn("Recovery removes {}: the log before it ends at an earlier offset", last);
            gone.add(files.remove(last));
        }
        files.delete(gone);
    }
}
