package minibroker.isolation;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import minibroker.record.BatchFormat;
import minibroker.record.BatchHeader;
import minibroker.segment.HeaderVisitor;
import minibroker.segment.Segment;

/** Looks up offsets in the segments of one log. Compaction may have left gaps anywhere. */
final class SegmentLookup {
    private final List<Segment> segments;

    /** @param segments a live view, oldest first */
    SegmentLookup(List<Segment> segments) {
        this.segments = segments;
    }

    int count() {
        return segments.size();
    }

    long baseOffset(int index) {
        return segments.get(index).baseOffset();
    }

    /** Returns the index of the last segment that begins at {@code offset} or before it, or 0 if there is none. */
    int indexOf(long offset) {
        var low = 0;
        var high = segments.size() - 1;
        while (low < high) {
            var middle = (low + high + 1) / 2;
            if (baseOffset(middle) <= offset) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    void forEachHeader(int index, HeaderVisitor visitor) throws IOException {
        segments.get(index).forEachHeader(baseOffset(index), visitor);
    }

    /** Returns true if a batch begins at this offset, and has records. */
    boolean hasBatchAt(long offset) throws IOException {
        return batchAt(offset).isPresent();
    }

    /** Does the same, but returns false for a marker. */
    boolean hasDataAt(long offset) throws IOException {
        return batchAt(offset).filter(batch -> !batch.isControl()).isPresent();
    }

    private Optional<BatchHeader> batchAt(long offset) throws IOException {
        var segment = segments.get(indexOf(offset));
        var position = offset < segment.baseOffset() ? Segment.NONE : segment.positionOf(offset);
        if (position == Segment.NONE) {
            return Optional.empty();
        }
        var bytes = ByteBuffer.allocate(BatchFormat.HEADER_BYTES);
        segment.file().read(bytes, position);
        return Optional.of(BatchHeader.read(bytes, 0)).filter(found -> found.baseOffset() == offset && found.recordCount() > 0);
    }

    /** Returns the offset at which a response ends that has {@code bytes} of one segment, from {@code from} on. */
    long endOfResponse(long from, long atMost, int bytes) throws IOException {
        var index = indexOf(from);
        while (index < segments.size() - 1 && segments.get(index).positionOf(from) == Segment.NONE) {
            index++;
        }
        var segment = segments.get(index);
        var endPosition = segment.positionOf(from) + bytes;
        var high = Math.min(atMost, segment.nextOffset());
        var low = endPosition >= segment.sizeBytes() ? high : from;        // most responses reach the end of the log
        while (low < high) {
            var middle = low + (high - low) / 2;
            var position = segment.positionOf(middle);
            if (position != Segment.NONE && position < endPosition) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return high;
    }
}
