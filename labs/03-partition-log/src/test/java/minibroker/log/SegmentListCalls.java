package minibroker.log;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.io.IOException;
import java.util.List;
import minibroker.segment.Segment;

/** The random calls of step 1. */
public final class SegmentListCalls {
    private final SegmentList segments;

    /** Begins with one segment. */
    public SegmentListCalls(@From(0) long baseOffset, @From(1) int records) throws IOException {
        segments = new SegmentList(List.of(Headers.segment(baseOffset, 100, records, 0)));
    }

    /** Adds a segment that begins where the log ends. */
    public void addNext(@From(1) int records) throws IOException {
        segments.add(Headers.segment(segments.active().nextOffset(), 100, records, 0));
    }

    /** Adds a segment that begins anywhere. */
    public void add(@From(0) long baseOffset) throws IOException, IllegalStateException {
        segments.add(Headers.segment(baseOffset, 100, 1, 0));
    }

    public int indexOf(@From(-1) long offset) {
        return segments.indexOf(offset);
    }

    /** Asks for an offset near the beginning of a segment. */
    public int indexOfNear(@UpTo(200) int segment, @From(-1) @UpTo(1) int distance) {
        return segments.indexOf(segments.get(segment % segments.size()).baseOffset() + distance);
    }

    @Override
    public String toString() {
        return "segments that begin at " + segments.all().stream().map(Segment::baseOffset).toList();
    }
}
