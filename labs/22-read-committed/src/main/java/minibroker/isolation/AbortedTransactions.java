package minibroker.isolation;

import static minibroker.runtime.TodoError.todo;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The aborted transactions of one log. A consumer gets those that overlap its response, and skips their records.
 *
 * <p>They are all in memory. Kafka's {@code TransactionIndex} has them in a file for each segment.
 */
final class AbortedTransactions {
    private final NavigableMap<Long, TransactionRange> byOffset = new TreeMap<>();

    /** Adds a transaction that was aborted. No other one has the same first offset, or the same marker offset. */
    void add(TransactionRange range) {
        throw todo("Lab 22, step 2: which of its offsets is the key?");
    }

    /**
     * Returns the transactions that overlap the offsets from {@code from} to before {@code to}, in any order. A transaction
     * includes its marker.
     */
    List<TransactionRange> overlapping(long from, long to) {
        throw todo("Lab 22, step 2: which ones does a consumer of these offsets need?");
    }
}
