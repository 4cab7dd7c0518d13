package minibroker.compaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import minibroker.segment.Segment;

/**
 * Divides the segments of one compaction into groups, which are replaced one after the other. A group has as many segments as fit
 * into one, because otherwise a log that is compacted again and again would end as many tiny files.
 *
 * <p>Loop thread only. Kafka: {@code Cleaner.groupSegmentsBySize}.
 */
final class SegmentGroups {
    private static final int MAX_SEGMENTS = 64;              // the event loop renames all files of a group in one turn

    private final ArrayDeque<Segment> segments;              // not in a group yet
    private final long segmentBytes;
    private Segment tail;                                    // of the group before; null if it has left none

    SegmentGroups(List<Segment> segments, long segmentBytes) {
        this.segments = new ArrayDeque<>(segments);
        this.segmentBytes = segmentBytes;
    }

    boolean hasNext() {
        return !segments.isEmpty();
    }

    /** Returns true if the next group can begin at this offset. The indexes of a segment store its offsets as ints. */
    boolean canBeginAt(long baseOffset) {
        return hasNext() && segments.element().nextOffset() - baseOffset <= Integer.MAX_VALUE;
    }

    /** Lets the next group begin with the tail of the last one, see {@link CleanedSegments}. */
    void beginWith(Segment lastTail) {
        tail = lastTail;
    }

    List<Segment> next() {
        var group = new ArrayList<Segment>();
        if (tail != null) {
            group.add(tail);
            tail = null;
        }
        var bytes = 0L;
        do {
            bytes += segments.element().sizeBytes();
            group.add(segments.remove());
        } while (group.size() < MAX_SEGMENTS && canBeginAt(group.get(0).baseOffset())
                && bytes + segments.element().sizeBytes() <= segmentBytes);
        return group;
    }
}
