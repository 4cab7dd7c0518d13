package minibroker.isolation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The transactions in one log: how far a read-committed consumer may read, and what it must skip.
 *
 * <pre>
 *   offset      0    1    2      3         4       5    6      7
 *   producer    A    B    A   A:abort   B:commit   C    B   B:commit
 *                                                  ^ last stable offset: C is still open.   Aborted: A from 0 to 3
 * </pre>
 *
 * <p><b>Invariant:</b> each transaction that begins before the last stable offset has a marker before the high watermark.
 *
 * <p>The class reads no files. Kafka: {@code ProducerStateManager.firstUnstableOffset} and {@code TransactionIndex}.
 */
public final class TransactionIndex {
    // lesson-member::step1[]
    private final Map<Long, Long> firstOffsets = new LinkedHashMap<>();                  // of open transactions, by producer
    private final List<TransactionRange> unreplicated = new ArrayList<>();               // the marker is not replicated yet
    private final AbortedTransactions aborted = new AbortedTransactions();

    // end::step1
    /** Adds a transactional batch. It begins a transaction, unless its producer has one open. */
    // tag::appended[]
    public void appended(long producerId, long baseOffset) {
        // lesson::step1[todo="does a transaction begin here?"]
        firstOffsets.putIfAbsent(producerId, baseOffset);
        // end::step1
    }
    // end::appended[]

    /** Adds a marker. The producer may have no open transaction: it has written nothing here, or the marker is repeated. */
    // tag::ended[]
    public void ended(long producerId, long markerOffset, boolean isCommit) {
        // lesson::step1[todo="what must you still know about this transaction?"]
        var firstOffset = firstOffsets.remove(producerId);
        if (firstOffset == null) {
            return;
        }
        var range = new TransactionRange(producerId, firstOffset, markerOffset);
        unreplicated.add(range);
        if (!isCommit) {
            aborted.add(range);
        }
        // end::step1
    }
    // end::ended[]

    /**
     * Returns the first offset that a read-committed consumer must not read yet: at most the high watermark. A marker that was
     * below the high watermark in one call may count as replicated in all later calls.
     */
    // tag::lastStableOffset[]
    public long lastStableOffset(long highWatermark) {
        // lesson::step1[todo="which transactions hold consumers back?"]
        unreplicated.removeIf(range -> range.markerOffset() < highWatermark);
        var stable = highWatermark;
        for (var firstOffset : firstOffsets.values()) {
            stable = Math.min(stable, firstOffset);
        }
        for (var range : unreplicated) {
            stable = Math.min(stable, range.firstOffset());
        }
        return stable;
        // end::step1
    }
    // end::lastStableOffset[]

    /** Returns the aborted transactions that overlap the offsets from {@code from} to before {@code to}, in any order. */
    public List<TransactionRange> aborted(long from, long to) {
        // lesson::step1[todo="ask your AbortedTransactions"]
        return aborted.overlapping(from, to);
        // end::step1
    }

    /** Returns the first offset of each transaction without a marker, by producer id. */
    public Map<Long, Long> open() {
        // lesson::step1[todo="return a map; the caller does not change it"]
        return Collections.unmodifiableMap(firstOffsets);
        // end::step1
    }
}
