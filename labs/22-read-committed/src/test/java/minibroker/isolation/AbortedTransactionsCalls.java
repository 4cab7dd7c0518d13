package minibroker.isolation;

import brokerfromscratch.testkit.random.From;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The random calls of step 2. */
public final class AbortedTransactionsCalls {
    private final AbortedTransactions aborted = new AbortedTransactions();
    private final Set<Long> offsets = new HashSet<>();
    private long lastMarker = -1;

    /** Does nothing if one of the offsets is taken, or if the marker is not the last one of the log. */
    public void add(@From(0) long firstOffset, @From(0) long markerOffset) {
        if (markerOffset > Math.max(firstOffset, lastMarker) && offsets.add(firstOffset) && offsets.add(markerOffset)) {
            lastMarker = markerOffset;
            aborted.add(new TransactionRange(offsets.size(), firstOffset, markerOffset));
        }
    }

    public List<TransactionRange> overlapping(@From(0) long from, @From(0) long to) {
        return TransactionIndexCalls.sorted(aborted.overlapping(from, Math.max(from + 1, to)));
    }
}
