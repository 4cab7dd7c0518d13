package minibroker.compaction;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minibroker.log.PartitionLog;
import minibroker.record.BatchHeader;
import minibroker.record.CompactedBatch;
import minibroker.segment.Segment;

/**
 * The new segments that replace one group of old ones.
 *
 * <p><b>Invariant:</b> they end where the group ends, because recovery takes a gap between two segments for a lost file. A
 * segment ends with its last batch, so this needs care if the last batch of the group is not needed any more. Then that batch is
 * copied into a small segment, the <em>tail</em>, and goes when the next group is replaced. So the gap is at the beginning of a
 * segment, where it does no harm:
 *
 * <pre>
 *   before           | 0 a=1   1 b=1   2 c=1   3 a=2 | 4 a=3   5 c=2 |
 *   after group 1    |         1 b=1 |         3 a=2 | 4 a=3   5 c=2 |        0.log, the tail 2.log, 4.log
 *   after group 2    |         1 b=1 |                 4 a=3   5 c=2 |        0.log, 2.log
 * </pre>
 *
 * <p>The last group has no successor, so its last batch stays until the next compaction. It cannot be an older value of a key,
 * because the first pass has read nothing after it. Therefore each gap is followed by a committed batch, and followers and
 * consumers always reach the end of the log.
 *
 * <p>Kafka permits gaps between segments, and keeps the header of the batch that ends at the high watermark.
 */
final class CleanedSegments {
    private final PartitionLog log;
    private final List<Segment> segments = new ArrayList<>();
    private ByteBuffer lastBatch = ByteBuffer.allocate(0);           // that seal() must still append
    private boolean hasTail;

    /** Creates the first segment. Loop thread. */
    CleanedSegments(PartitionLog log, long baseOffset) throws IOException {
        this.log = log;
        segments.add(log.newCleanedSegment(baseOffset));
    }

    List<Segment> all() {
        return segments;
    }

    /** Appends what is left of some batches, which may be nothing. Worker thread. */
    void append(ByteBuffer batches) throws IOException {
        var headers = new ArrayList<BatchHeader>();
        for (int position = 0; position < batches.limit(); position += headers.get(headers.size() - 1).sizeInBytes()) {
            headers.add(BatchHeader.read(batches, position));
        }
        if (!headers.isEmpty()) {
            last().append(batches, headers);
        }
    }

    /** Finds a place for the last batch of the group, which was removed. Loop thread. */
    void endWith(ByteBuffer removedBatch, SegmentGroups following) throws IOException {
        lastBatch = removedBatch;
        hasTail = following.canBeginAt(last().nextOffset());
        if (hasTail && !last().isEmpty()) {
            segments.add(log.newCleanedSegment(last().nextOffset()));
        } else if (!hasTail && following.hasNext() && !BatchHeader.read(removedBatch, 0).isControl()) {
            lastBatch = CompactedBatch.empty(removedBatch, 0);       // the next segment would span more than 2^31 offsets
        }
    }

    /** Completes the segments. Worker thread. */
    void seal() throws IOException {
        append(lastBatch);
        for (var segment : segments) {
            segment.seal();
        }
    }

    /** After the swap: returns the tail, which is a segment of the log now. Loop thread. */
    Optional<Segment> tailInLog() {
        return log.segments().stream().filter(segment -> hasTail && segment.baseOffset() == last().baseOffset()).findFirst();
    }

    /** Deletes segments that have replaced nothing. Worker thread. */
    void delete() throws IOException {
        segments.forEach(Segment::release);
        for (var segment : segments) {
            segment.delete();
        }
    }

    private Segment last() {
        return segments.get(segments.size() - 1);
    }
}
