package minibroker.isolation;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** The random calls of step 3. They write a log of open and aborted transactions, and restore its snapshot. */
public final class IndexSnapshotCalls {
    private final Map<Long, Long> open = new TreeMap<>();
    private final List<TransactionRange> aborted = new ArrayList<>();
    private long endOffset;

    /** Begins a transaction of this producer after a gap, or aborts the one that is open. */
    public void beginOrAbort(@UpTo(2) long producer, @From(0) long gap) {
        endOffset += gap;
        var firstOffset = open.remove(producer);
        if (firstOffset == null) {
            open.put(producer, endOffset++);
        } else {
            aborted.add(new TransactionRange(producer, firstOffset, endOffset++));
        }
    }

    /** The seed shuffles the list. */
    public String restore(@UpTo(9) int seed) {
        var all = new ArrayList<>(aborted);
        open.forEach((producer, firstOffset) -> all.add(new TransactionRange(producer, firstOffset, IndexSnapshot.OPEN)));
        Collections.shuffle(all, new Random(31L * seed));
        var index = new IndexSnapshot(List.copyOf(all)).restore();
        return "open " + new TreeMap<>(index.open()) + ", aborted "
            + TransactionIndexCalls.sorted(index.aborted(0, endOffset + 1)) + ", stable up to "
            + index.lastStableOffset(Math.max(0, endOffset - 1)) + " before the last offset is replicated, and then up to "
            + index.lastStableOffset(endOffset);
    }
}
