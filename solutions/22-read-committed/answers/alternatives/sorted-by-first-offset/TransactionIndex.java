package minibroker.isolation;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A correct answer that keeps all unstable transactions in one sorted map, and only looks at the oldest. */
public final class TransactionIndex {
    private final Map<Long, Long> open = new TreeMap<>();
    private final TreeMap<Long, Long> markerByFirstOffset = new TreeMap<>();
    private final AbortedTransactions aborted = new AbortedTransactions();

    public void appended(long producerId, long baseOffset) {
        if (open.putIfAbsent(producerId, baseOffset) == null) {
            markerByFirstOffset.put(baseOffset, Long.MAX_VALUE);
        }
    }

    public void ended(long producerId, long markerOffset, boolean isCommit) {
        if (open.containsKey(producerId)) {
            long first = open.remove(producerId);
            markerByFirstOffset.put(first, markerOffset);
            if (!isCommit) {
                aborted.add(new TransactionRange(producerId, first, markerOffset));
            }
        }
    }

    public long lastStableOffset(long highWatermark) {
        while (!markerByFirstOffset.isEmpty() && markerByFirstOffset.firstEntry().getValue() < highWatermark) {
            markerByFirstOffset.pollFirstEntry();
        }
        return markerByFirstOffset.isEmpty() ? highWatermark : Math.min(highWatermark, markerByFirstOffset.firstKey());
    }

    public List<TransactionRange> aborted(long from, long to) {
        return aborted.overlapping(from, to);
    }

    public Map<Long, Long> open() {
        return new TreeMap<>(open);
    }
}
