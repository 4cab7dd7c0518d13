package minibroker.isolation;

import static minibroker.runtime.TodoError.todo;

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
    TransactionIndex restore() {
        throw todo("Lab 22, step 3: make a new index, and call it as the log did");
    }
}
