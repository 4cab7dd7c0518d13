package minibroker.compaction;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.util.ArrayList;
import java.util.List;

/** The random calls of step 3. */
public final class CleanablePartCalls {
    private final List<CleanablePart.Part> segments = new ArrayList<>();
    private long endOffset;

    /** The log begins with one segment, from offset 0 on. */
    public CleanablePartCalls(@From(0) long records) {
        segment(records, false);
    }

    public void segment(@From(1) long records, boolean isTooYoung) {
        endOffset += records;
        segments.add(new CleanablePart.Part(endOffset, isTooYoung));
    }

    public void oldSegment(@From(1) long records) {
        segment(records, false);
    }

    public int count(@From(0) long safeEndOffset) {
        return CleanablePart.count(List.copyOf(segments), safeEndOffset);
    }

    /** The safe records end near the end of a segment, which is counted from the active one. */
    public int countNear(@UpTo(3) int segmentsBack, @From(-1) @UpTo(1) int moreOffsets) {
        return count(Math.max(0, segments.get(Math.max(0, segments.size() - 1 - segmentsBack)).endOffset() + moreOffsets));
    }

    /** The ratio is in eighths, which a double has exactly. Shares that only rounding tells from it are not asked for. */
    public boolean isWorthIt(@From(0) long dirtyBytes, @From(0) long cleanBytes, @UpTo(8) int eighths) {
        var bytes = dirtyBytes + cleanBytes;
        var distance = Math.abs(8 * dirtyBytes - eighths * bytes);
        return (distance == 0 && bytes < 1_000_000 || distance > bytes / 10_000)
            && CleanablePart.isWorthIt(dirtyBytes, bytes, eighths / 8.0);
    }
}
