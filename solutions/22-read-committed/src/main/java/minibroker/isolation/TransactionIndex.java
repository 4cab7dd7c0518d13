package minibroker.isolation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The transactions in one log: how far a read-committed consumer may read, and what it must skip.
 *
 * <pre>
 *   offset      0    1    2      3      4      5      6    7
 *   producer    A    B    A   A:abort   C   B:commit  B    C
 *                                       ^ last stable offset: C is still open.   Aborted: A from 0 to 3
 * </pre>
 *
 * <p><b>Invariant:</b> each transaction that begins before the last stable offset has a marker before the high watermark.
 *
 * <p>The class reads no files. Kafka: {@code ProducerStateManager.firstUnstableOffset} and {@code TransactionIndex}.
 */
public final class TransactionIndex {
    private final Map<Long, Long> firstOffsets = new LinkedHashMap<>();                  // of open transactions, by producer
    private final List<TransactionRange> unreplicated = new ArrayList<>();               // the marker is not committed yet
    private final NavigableMap<Long, TransactionRange> aborted = new TreeMap<>();        // by the offset of the marker

    /** Adds a transactional batch. It begins a transaction, unless its producer has one open. */
    public void appended(long producerId, long baseOffset) {
        firstOffsets.putIfAbsent(producerId, baseOffset);
    }

    /** Adds a marker. The producer may have no open transaction: it has written nothing here, or the marker is repeated. */
    public void ended(long producerId, long markerOffset, boolean isCommit) {
        var firstOffset = firstOffsets.remove(producerId);
        if (firstOffset == null) {
            return;
        }
        var range = new TransactionRange(producerId, firstOffset, markerOffset);
        unreplicated.add(range);
        if (!isCommit) {
            aborted.put(markerOffset, range);
        }
    }

    /** Returns the first offset that a read-committed consumer must not read yet: at most the high watermark. */
    public long lastStableOffset(long highWatermark) {
        unreplicated.removeIf(range -> range.markerOffset() < highWatermark);
        var stable = highWatermark;
        for (var firstOffset : firstOffsets.values()) {
            stable = Math.min(stable, firstOffset);
        }
        for (var range : unreplicated) {
            stable = Math.min(stable, range.firstOffset());
        }
        return stable;
    }

    /** Returns the aborted transactions that overlap the offsets from {@code from} to before {@code to}, in any order. */
    public List<TransactionRange> aborted(long from, long to) {
        return aborted.tailMap(from).values().stream().filter(range -> range.firstOffset() < to).toList();
    }

    /** Returns the first offset of each transaction without a marker, by producer id. */
    public Map<Long, Long> open() {
        return Collections.unmodifiableMap(firstOffsets);
    }
}
