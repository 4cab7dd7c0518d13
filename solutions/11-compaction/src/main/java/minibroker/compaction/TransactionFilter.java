package minibroker.compaction;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import minibroker.log.AbortedTransaction;
import minibroker.record.BatchHeader;

/**
 * Finds what transactions have left in a log that nobody needs: the records of aborted ones, and the markers of those without
 * records. It must see all batches in the order of the log. Kafka: {@code CleanedTransactionMetadata}.
 */
final class TransactionFilter {
    private final ArrayDeque<AbortedTransaction> aborted;            // by first offset; removed when the log gets there
    private final Set<Long> abortedProducers = new LinkedHashSet<>();        // their current transaction will be aborted
    private final Set<Long> producersWithBatch = new LinkedHashSet<>();      // theirs has a batch, so it needs its marker

    TransactionFilter(List<AbortedTransaction> aborted) {
        this.aborted = new ArrayDeque<>(
                aborted.stream().sorted(Comparator.comparingLong(AbortedTransaction::firstOffset)).toList());
    }

    /** Returns true for a batch of an aborted transaction, and for the marker of a transaction without any other batch. */
    boolean isObsolete(BatchHeader batch) {
        while (!aborted.isEmpty() && aborted.peek().firstOffset() <= batch.lastOffset()) {
            abortedProducers.add(aborted.remove().producerId());
        }
        if (!batch.isTransactional()) {
            return false;
        }
        if (batch.isControl()) {
            abortedProducers.remove(batch.producerId());
            return !producersWithBatch.remove(batch.producerId());
        }
        producersWithBatch.add(batch.producerId());
        return abortedProducers.contains(batch.producerId());
    }
}
