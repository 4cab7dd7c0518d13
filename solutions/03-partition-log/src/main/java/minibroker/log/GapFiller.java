package minibroker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import minibroker.record.BatchBuilder;
import minibroker.record.BatchHeader;
import minibroker.record.BatchStamp;
import minibroker.record.CompactedBatch;
import minibroker.segment.Segment;
import minibroker.segment.SegmentNames;

/**
 * Writes batches in place of offsets that are lost for good, so that there is no gap between segments. To readers, they look
 * like a segment whose records compaction has removed.
 *
 * <pre>
 *   | 0 ....... 119 | 120: a marker        259: a batch without records | 260 ....... 300 |
 * </pre>
 *
 * <p>A transaction that has lost its marker would hang, or end together with its producer's next one. So the markers are written
 * again, see {@link DerivedState#lostMarkers}.
 */
final class GapFiller {
    private final LogFiles files;
    private final List<ByteBuffer> markers = new ArrayList<>();
    private int leaderEpoch;
    private long timestampMs;                                                  // without one, retention would stop here

    /** Finds the markers that are missing between these segments. If none follow, the log may have lost its end. */
    GapFiller(LogFiles files, List<Segment> before, List<Segment> after) throws IOException {
        this.files = files;
        for (var state : files.salvage().states()) {
            markers.addAll(state.lostMarkers(before, after));
        }
        var last = before.stream().filter(segment -> !segment.isEmpty()).reduce((earlier, later) -> later);
        if (last.isPresent()) {
            last.get().forEachHeader(last.get().nextOffset() - 1, (batch, position) -> {
                leaderEpoch = batch.partitionLeaderEpoch();
                timestampMs = Math.max(0, batch.maxTimestamp());
            });
        }
    }

    /**
     * Creates a segment for these offsets, and opens it. It gets empty files for the derived states, because those of the lost
     * segment do not describe it. The swap is atomic, so a crash leaves either the old files or all markers.
     */
    Segment fill(long baseOffset, long endOffset, LogSettings settings) throws IOException {
        var swap = new SegmentSwap(files);
        var segment = swap.newCleaned(baseOffset, settings);
        try {
            appendMarkers(segment);
            if (segment.nextOffset() < endOffset) {
                var anyBatch = BatchBuilder.startingAt(0).append(timestampMs, null, null).build();
                append(segment, CompactedBatch.empty(anyBatch, 0), endOffset - 1);
            }
            segment.seal();
            for (var suffix : files.stateSuffixes()) {
                swap.addEmptyFile(SegmentNames.of(baseOffset, suffix));
            }
            swap.commit(List.of(), List.of(segment));
        } finally {
            segment.release();
        }
        swap.finish();
        return files.open(baseOffset, settings);
    }

    /** Appends the markers to a segment, and forces it if there are any. */
    void appendMarkers(Segment segment) throws IOException {
        for (var marker : markers) {
            append(segment, marker, segment.nextOffset());
        }
        if (!markers.isEmpty()) {
            segment.force();
        }
    }

    private void append(Segment segment, ByteBuffer batch, long offset) throws IOException {
        BatchStamp.offset(batch, 0, offset);
        BatchStamp.leaderEpoch(batch, 0, leaderEpoch);
        segment.append(batch, List.of(BatchHeader.read(batch, 0)));
    }
}
