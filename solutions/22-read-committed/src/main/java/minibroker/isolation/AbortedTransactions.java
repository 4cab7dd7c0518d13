package minibroker.isolation;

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
    // tag::add[]
    void add(TransactionRange range) {
        // lesson::step2[todo="which of its offsets is the key?"]
        byOffset.put(range.markerOffset(), range);             // most consumers read near the end, after nearly all markers
        // end::step2
    }
    // end::add[]

    /**
     * Returns the transactions that overlap the offsets from {@code from} to before {@code to}, in any order. A transaction
     * includes its marker.
     */
    // tag::overlapping[]
    List<TransactionRange> overlapping(long from, long to) {
        // lesson::step2[todo="which ones does a consumer of these offsets need?"]
        return byOffset.tailMap(from, true).values().stream().filter(range -> range.firstOffset() < to).toList();
        // end::step2
    }
    // end::overlapping[]
}
