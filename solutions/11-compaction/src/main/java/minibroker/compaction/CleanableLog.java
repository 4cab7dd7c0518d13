package minibroker.compaction;

import java.util.List;
import minibroker.compaction.CleanablePart.Part;
import minibroker.log.PartitionLog;
import minibroker.segment.Segment;

/**
 * A log with {@code cleanup.policy=compact}, and how far it is compacted.
 *
 * <pre>
 *   | clean | clean | dirty | dirty |   too young, undecided, or not on disk | active |
 *                   ^ firstDirtyOffset
 *   |---- what a compaction reads --|
 * </pre>
 *
 * <p>Invariant: no record below {@code firstDirtyOffset} was written after the compaction that moved it there. Otherwise an old
 * value could survive its tombstone. So the offset goes back when the log is cut. Loop thread only.
 */
final class CleanableLog {
    private final PartitionLog log;
    private long firstDirtyOffset;
    private long logEndOffset;
    private int cuts;
    private long notBeforeMs;
    private Compacted latest = Compacted.NOTHING;              // the last compaction of this replica
    private Compacted awaited = Compacted.NOTHING;             // an earlier one, which the other replicas should reach next
    private Compacted everywhere = Compacted.NOTHING;          // the last one that all of them have reached

    CleanableLog(PartitionLog log, long firstDirtyOffset) {
        this.log = log;
        this.firstDirtyOffset = firstDirtyOffset;
        log.onOffsetsMoved(moved -> offsetsMoved());
        offsetsMoved();
    }

    private void offsetsMoved() {
        var newEnd = log.offsets().logEndOffset();
        if (newEnd < logEndOffset) {
            cuts++;
            latest = latest.cutAt(newEnd);
            awaited = awaited.cutAt(newEnd);
            everywhere = everywhere.cutAt(newEnd);
        }
        logEndOffset = newEnd;
        firstDirtyOffset = Math.min(firstDirtyOffset, newEnd);
    }

    PartitionLog log() {
        return log;
    }

    long firstDirtyOffset() {
        return firstDirtyOffset;
    }

    /** How often the log was cut at its end. What was read of it before a cut may be history that it no longer has. */
    int cuts() {
        return cuts;
    }

    void compactedUpTo(long offset, long nowMs) {
        firstDirtyOffset = offset;
        latest = new Compacted(offset, nowMs);
    }

    /**
     * Returns the last compaction of this replica that all others have reached, too. They may always be a little behind the
     * latest one, so an earlier one is kept as their goal.
     *
     * @param othersEndOffset how far all other replicas are compacted now; {@code Long.MAX_VALUE} if there are none
     */
    Compacted compactedEverywhere(long othersEndOffset) {
        if (othersEndOffset == Long.MAX_VALUE) {
            return Compacted.EVERYTHING;
        }
        if (othersEndOffset >= awaited.endOffset()) {
            everywhere = othersEndOffset >= latest.endOffset() ? latest : awaited;
            awaited = latest;
        }
        return everywhere;
    }

    /** After a failure: another attempt makes sense only later. */
    void notBefore(long wallMs) {
        notBeforeMs = wallMs;
    }

    /** The segments that a compaction may read and replace now. */
    List<Segment> cleanableSegments(long nowMs) {
        var segments = log.segments();
        // A lost record must not have displaced others, so the records must be on disk, too.
        var safeEndOffset = Math.min(log.offsets().lastStableOffset(), log.recoveryPoint());
        var parts = segments.stream().map(segment -> new Part(segment.nextOffset(), isTooYoung(segment, nowMs))).toList();
        return List.copyOf(segments.subList(0, CleanablePart.count(parts, safeEndOffset)));
    }

    private boolean isTooYoung(Segment segment, long nowMs) {
        var minLagMs = log.settings().minCompactionLagMs();
        return isDirty(segment) && minLagMs != 0 && segment.maxTimestamp() > nowMs - minLagMs;
    }

    private boolean isDirty(Segment segment) {
        return segment.nextOffset() > firstDirtyOffset;
    }

    /**
     * Returns true while old segments are being removed, which would end a compaction. One segment before the log start does not
     * show that: if DeleteRecords has emptied the active segment, it stays until the next retention check.
     */
    private boolean isLosingSegments() {
        return log.segments().size() > 1 && log.segments().get(1).nextOffset() <= log.offsets().logStartOffset();
    }

    /** The share of dirty bytes in what is cleanable; 0 as long as the log need not be compacted. */
    double urgency(long nowMs) {
        if (nowMs < notBeforeMs || isLosingSegments() || !log.settings().compacted()) {
            return 0;
        }
        long bytes = 0;
        long dirtyBytes = 0;
        var isOverdue = false;
        for (var segment : cleanableSegments(nowMs)) {
            bytes += segment.sizeBytes();
            if (isDirty(segment)) {
                dirtyBytes += segment.sizeBytes();
                isOverdue |= nowMs - segment.firstBatchTimestamp() > log.settings().maxCompactionLagMs();
            }
        }
        var isUrgent = isOverdue || CleanablePart.isWorthIt(dirtyBytes, bytes, log.settings().minCleanableDirtyRatio());
        return isUrgent && dirtyBytes > 0 ? (double) dirtyBytes / bytes : 0;
    }
}
