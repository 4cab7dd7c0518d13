package minibroker.log;

import static minibroker.runtime.TodoError.todo;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import minibroker.segment.Segment;

/**
 * The segments of one log, oldest first. The last one is the active segment, the only one that grows. Never empty.
 *
 * <pre>
 *   | 0 ........ 119 | 120 ..... 259 | 260 ... 300         each begins at the offset where the previous one ends
 *      closed            closed        active
 * </pre>
 *
 * Because there are no gaps between segments, recovery can detect that a log has lost a part.
 */
final class SegmentList {
    private final List<Segment> segments;
    private final List<Segment> view;

    SegmentList(List<Segment> segments) {
        this.segments = new ArrayList<>(segments);
        this.view = Collections.unmodifiableList(this.segments);
    }

    /** Returns a live view. */
    List<Segment> all() {
        return view;
    }

    int size() {
        return segments.size();
    }

    Segment get(int index) {
        return segments.get(index);
    }

    Segment first() {
        return segments.get(0);
    }

    Segment active() {
        return segments.get(segments.size() - 1);
    }

    long sizeBytes() {
        var sum = 0L;
        for (var segment : segments) {
            sum += segment.sizeBytes();
        }
        return sum;
    }

    /** Returns the first offset after this segment. */
    long endOf(int index) {
        return index + 1 < segments.size() ? segments.get(index + 1).baseOffset() : active().nextOffset();
    }

    /**
     * Returns the index of the segment that contains {@code offset}: the last one that begins at this offset or before it. If all
     * of them begin later, it returns 0.
     */
    int indexOf(long offset) {
        for (int i = segments.size() - 1; i > 0; i--) {
            if (segments.get(i).baseOffset() <= offset) {
                return i;
            }
        }
        return 0;
    }

    void add(Segment segment) {
        if (segment.baseOffset() != active().nextOffset()) {
            throw new IllegalStateException("broken invariant: segment %d after one that ends at %d"
                    .formatted(segment.baseOffset(), active().nextOffset()));
        }
        segments.add(segment);
    }

    void removeFirst() {
        segments.remove(0);
    }

    void removeLast() {
        segments.remove(segments.size() - 1);
    }

    /** Replaces all segments with this one. */
    void startOverWith(Segment only) {
        segments.clear();
        segments.add(only);
    }

    void replace(List<Segment> old, List<Segment> fresh) {
        var at = segments.indexOf(old.get(0));
        segments.removeAll(old);
        segments.addAll(at, fresh);
    }
}
