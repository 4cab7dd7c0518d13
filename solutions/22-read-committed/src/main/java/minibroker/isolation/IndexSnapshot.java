package minibroker.isolation;

import java.util.List;
import java.util.TreeMap;

/**
 * What a broker saves of a {@link TransactionIndex}, so that it need not read the older segments when it starts.
 *
 * @param transactions the aborted and the open ones, in any order; the list may be immutable
 */
record IndexSnapshot(List<TransactionRange> transactions) {
    /** The marker offset of a transaction that has no marker yet. */
    static final long OPEN = -1;

    /** Returns a new index with these transactions. It gets their first batches and their markers in the order of the log. */
    // tag::restore[]
    TransactionIndex restore() {
        // lesson::step3[todo="make a new index, and call it as the log did"]
        var index = new TransactionIndex();
        var events = new TreeMap<Long, Runnable>();
        for (var each : transactions) {
            events.put(each.firstOffset(), () -> index.appended(each.producerId(), each.firstOffset()));
            if (each.markerOffset() != OPEN) {
                events.put(each.markerOffset(), () -> index.ended(each.producerId(), each.markerOffset(), false));
            }
        }
        events.values().forEach(Runnable::run);
        return index;
        // end::step3
    }
    // end::restore[]
}
