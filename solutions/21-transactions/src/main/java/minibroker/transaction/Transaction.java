package minibroker.transaction;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;

/**
 * The current transaction of one transactional id. Immutable: each method returns a changed copy.
 *
 * @param epoch      of the only producer that may use the id; -1 before the first one has started
 * @param partitions those to which the producer may write, and which need a marker at the end; sorted
 */
public record Transaction(int epoch, TransactionState state, Set<TopicPartition> partitions) {
    private static final Comparator<TopicPartition> BY_NAME =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    /** The state of a transactional id that was never used. */
    public static final Transaction NEW = new Transaction(-1, TransactionState.EMPTY, Set.of());

    public Transaction {
        var sorted = new TreeSet<>(BY_NAME);
        sorted.addAll(partitions);
        partitions = Collections.unmodifiableSortedSet(sorted);
    }

    public Transaction withState(TransactionState newState) {
        return new Transaction(epoch, newState, partitions);
    }

    public Transaction withNextEpoch() {
        return new Transaction(epoch + 1, state, partitions);
    }

    public Transaction withMorePartitions(Collection<TopicPartition> more) {
        var all = new LinkedHashSet<>(partitions);
        all.addAll(more);
        return new Transaction(epoch, state, all);
    }

    public Transaction withoutPartitions() {
        return new Transaction(epoch, state, Set.of());
    }
}
