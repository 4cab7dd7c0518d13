package minibroker.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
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
 * So after a crash, the result is a prefix of what was written. {@link Salvage} keeps the sound batches that are removed.
 *
 * <p>A crash cannot leave a gap before the recovery point, so such a gap means that a file was removed or damaged.
 * A log with other replicas ends at that gap, too, and copies the rest. In a log without any, {@link GapFiller}
 * closes the gap, and the later segments stay. Such a log also gets back the markers that it has lost at its end.
 *
 * <p>Kafka: {@code LogLoader}, which does not look for gaps between segments, because its compaction leaves some. Ours leaves
 * none.
 */
final class SegmentRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentRecovery.class);

    private final LogFiles files;
    private final LogSettings settings;
    private final long recoveryPoint;
    private final List<Segment> segments = new ArrayList<>();

    private SegmentRecovery(LogFiles files, LogSettings settings, long recoveryPoint) {
        this.files = files;
        this.settings = settings;
        this.recoveryPoint = recoveryPoint;
    }

    /**
     * Returns the repaired segments; the last one is ready for appends. All recovered batches are forced, so a second crash
     * cannot restore what was truncated after the first one.
     *
     * @param recoveryPoint first offset that may not have been forced; {@link Long#MAX_VALUE} after a clean shutdown
     * @param emptyLogStart where a log without segments begins
     * @param neededEnd     throws before anything is truncated if the log would end before this offset
     */
    static SegmentList run(LogFiles files, LogSettings settings, long recoveryPoint, long emptyLogStart, long neededEnd)
            throws IOException {
        var recovery = new SegmentRecovery(files, settings, recoveryPoint);
        try {
            recovery.run(emptyLogStart, neededEnd);
            return new SegmentList(recovery.segments);
        } catch (IOException | RuntimeException e) {
            recovery.segments.forEach(Segment::release);
            throw e;
        }
    }

    private void run(long emptyLogStart, long neededEnd) throws IOException {
        new SegmentSwap(files).finish();
        delete(name -> name.endsWith(SegmentNames.DELETED));
        openAll();
        if (neededEnd > emptyLogStart) {
            requireSoundUpTo(neededEnd);
        }
        if (segments.isEmpty()) {
            deleteLeftovers();
            segments.add(files.create(emptyLogStart, settings));
        } else {
            recoverDoubtful();
            restoreMarkersAtEnd();
            deleteLeftovers();                   // last, because the files of a lost segment show how its transactions ended
        }
    }

    /**
     * Deletes files of removed segments that the last run had no time to delete, and files whose log file is missing. Forces the
     * deletion: if a derived state's file reappeared, it could be taken for that of a new segment with the same base offset.
     */
    private void deleteLeftovers() throws IOException {
        var logs = new TreeSet<>(files.baseOffsets(SegmentNames.LOG));
        delete(name -> name.endsWith(SegmentNames.DELETED) || isOrphan(name, logs));
    }

    private void delete(Predicate<String> isLeftover) throws IOException {
        var found = false;
        for (var name : files.names()) {
            if (isLeftover.test(name)) {
                files.storage().delete(files.path(name));
                found = true;
            }
        }
        if (found) {
            files.forceNames();
        }
    }

    private boolean isOrphan(String name, Set<Long> logs) {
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
                && segments.get(segments.size() - 1).nextOffset() != segment.baseOffset()
                && !mayFillGap(segments.get(segments.size() - 1), segment);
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

    private boolean isDoubtful(int index) {
        return !isForced(index) || segments.get(index).needsRecovery() || !endsWhereTheNextBegins(index);
    }

    /** Returns true if there is no gap after this segment. This is always true for the last one. */
    private boolean endsWhereTheNextBegins(int index) {
        return index + 1 == segments.size() || segments.get(index).nextOffset() == segments.get(index + 1).baseOffset();
    }

    private boolean isForced(int index) {
        var end = index + 1 < segments.size() ? segments.get(index + 1).baseOffset() : Long.MAX_VALUE;
        return end <= recoveryPoint;
    }

    /** Recovers the segments from the recovery point on, and earlier ones that are damaged. */
    private void recoverDoubtful() throws IOException {
        for (int index = 0; index < segments.size(); index++) {
            if (isDoubtful(index)) {
                recover(segments.get(index));
                force(index);
            }
            if (endsWhereTheNextBegins(index)) {
                continue;
            }
            if (mayFillGap(segments.get(index), segments.get(index + 1))) {
                fillGapAfter(index);
            } else {
                removeFrom(index + 1);
            }
        }
    }

    private boolean mayFillGap(Segment before, Segment after) {
        var missing = after.baseOffset() - before.nextOffset();
        return files.salvage().isOnlyCopy() && before.nextOffset() < recoveryPoint
                && missing > 0 && missing <= Integer.MAX_VALUE;            // what one segment can span
    }

    private void fillGapAfter(int index) throws IOException {
        var segment = segments.get(index);
        var end = segments.get(index + 1).baseOffset();
        LOG.warn("{} has lost the offsets {} to {}, and has no other replica. It continues with the records after them",
                files.directory(), segment.nextOffset(), end - 1);
        var filler = new GapFiller(files, segments.subList(0, index + 1), segments.subList(index + 1, segments.size()));
        if (segment.isEmpty()) {
            segment.release();
            segments.set(index, filler.fill(segment.baseOffset(), end, settings));
        } else {
            segments.add(index + 1, filler.fill(segment.nextOffset(), end, settings));
        }
    }

    /** After a crash, nothing shows whether the log was longer. */
    private void restoreMarkersAtEnd() throws IOException {
        var last = segments.get(segments.size() - 1);
        var mayHaveLostEnd = recoveryPoint != Long.MAX_VALUE || last.nextOffset() < files.salvage().forcedEnd();
        if (mayHaveLostEnd && files.salvage().isOnlyCopy()) {
            new GapFiller(files, segments, List.of()).appendMarkers(last);
        }
    }

    /** Leaves out the indexes of the active segment, because each recovery builds them again. That is most of the waiting. */
    private void force(int index) throws IOException {
        if (index < segments.size() - 1) {
            segments.get(index).force();
        } else {
            segments.get(index).file().force();
            files.forceNames();
        }
    }

    private void recover(Segment segment) throws IOException {
        files.salvage().keepTail(files, segment);
        var removedBytes = segment.recover((header, position) -> {});
        if (removedBytes > 0) {
            LOG.warn("Recovery removed {} bytes from {}/{}; the log continues at offset {}",
                    removedBytes, files.directory(), segment.fileNames().get(0), segment.nextOffset());
        }
    }

    /** Removes this segment and all after it from the log. After a crash in between, the next start removes the rest. */
    private void removeFrom(int index) throws IOException {
        var removed = segments.subList(index, segments.size());
        LOG.warn("Recovery removes {} segment(s) from {}: they begin at offset {}, but the log before them ends at {}",
                removed.size(), files.directory(), removed.get(0).baseOffset(), segments.get(index - 1).nextOffset());
        files.salvage().moveAway(files, removed);
        removed.clear();
    }
}
