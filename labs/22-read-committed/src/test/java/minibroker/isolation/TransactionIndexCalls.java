package minibroker.isolation;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The random calls of step 1. The three producers have the ids from {@code firstId} on. */
public final class TransactionIndexCalls {
    private final TransactionIndex index = new TransactionIndex();
    private final long firstId;
    private long endOffset;
    private long highWatermark;

    public TransactionIndexCalls(@From(0) long firstId, @From(0) long firstOffset) {
        this.firstId = firstId;
        this.endOffset = firstOffset;
        this.highWatermark = firstOffset;
    }

    public void batch(@UpTo(2) int producer) {
        index.appended(firstId + producer, endOffset++);
    }

    public void marker(@UpTo(2) int producer, boolean isCommit) {
        index.ended(firstId + producer, endOffset++, isCommit);
    }

    /** Appends records without a transaction. */
    public void others(@From(1) long records) {
        endOffset += records;
    }

    /** Appends a batch and its marker. */
    public void transaction(@UpTo(2) int producer, boolean isCommit) {
        batch(producer);
        marker(producer, isCommit);
    }

    /** The high watermark moves up to this distance from the end, but never back. */
    public long lastStableOffset(@UpTo(9) int unreplicated) {
        highWatermark = Math.max(highWatermark, endOffset - unreplicated);
        return index.lastStableOffset(highWatermark);
    }

    /** The followers have copied nothing since the last call. */
    public long lastStableOffsetAgain() {
        return index.lastStableOffset(highWatermark);
    }

    public List<TransactionRange> aborted(@From(1) @UpTo(9) int beforeEnd, @From(1) @UpTo(9) int offsets) {
        var from = Math.max(0, endOffset - beforeEnd);
        return sorted(index.aborted(from, from + offsets));
    }

    public Map<Long, Long> open() {
        return new TreeMap<>(index.open());
    }

    static List<TransactionRange> sorted(List<TransactionRange> ranges) {
        return ranges.stream().sorted(Comparator.comparingLong(TransactionRange::firstOffset)).toList();
    }
}
