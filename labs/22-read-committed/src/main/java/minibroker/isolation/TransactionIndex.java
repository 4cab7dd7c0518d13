package minibroker.isolation;

import static minibroker.runtime.TodoError.todo;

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
    /** Adds a transactional batch. It begins a transaction, unless its producer has one open. */
    public void appended(long producerId, long baseOffset) {
        throw todo("Lab 22, step 1: does a transaction begin here?");
    }

    /** Adds a marker. The producer may have no open transaction: it has written nothing here, or the marker is repeated. */
    public void ended(long producerId, long markerOffset, boolean isCommit) {
        throw todo("Lab 22, step 1: what must you still know about this transaction?");
    }

    /**
     * Returns the first offset that a read-committed consumer must not read yet: at most the high watermark. A marker that was
     * below the high watermark in one call may count as replicated in all later calls.
     */
    public long lastStableOffset(long highWatermark) {
        throw todo("Lab 22, step 1: which transactions hold consumers back?");
    }

    /** Returns the aborted transactions that overlap the offsets from {@code from} to before {@code to}, in any order. */
    public List<TransactionRange> aborted(long from, long to) {
        throw todo("Lab 22, step 1: ask your AbortedTransactions");
    }

    /** Returns the first offset of each transaction without a marker, by producer id. */
    public Map<Long, Long> open() {
        throw todo("Lab 22, step 1: return a map; the caller does not change it");
    }
}
