package minibroker.transaction;

import java.util.Collection;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.pcollections.TreePSet;

/**
 * The current transaction of one transactional id. Immutable: each method returns a changed copy.
 *
 * @param epoch      of the only producer that may use the id; -1 before the first one has started
 * @param partitions those to which the producer may write, and which need a marker at the end; sorted
 */
public record Transaction(int epoch, TransactionState state, Set<TopicPartition> partitions) {
    private static final Comparator<TopicPartition> BY_NAME = (one, other) -> one.topic().equals(other.topic())
            ? Integer.compare(one.partition(), other.partition()) : one.topic().compareTo(other.topic());

    /** The state of a transactional id that was never used. */
    public static final Transaction NEW = new Transaction(-1, TransactionState.EMPTY, Set.of());

    public Transaction {
        partitions = sorted(partitions);
    }

    /** A set that was made here is not copied again, because a transaction can have thousands of partitions. */
    private static TreePSet<TopicPartition> sorted(Set<TopicPartition> partitions) {
        return partitions instanceof TreePSet<TopicPartition> known && known.comparator() == BY_NAME ? known
                : TreePSet.fromSortedSet(partitions.stream().collect(Collectors.toCollection(() -> new TreeSet<>(BY_NAME))));
    }

    public Transaction withState(TransactionState newState) {
        return new Transaction(epoch, newState, partitions);
    }

    public Transaction withNextEpoch() {
        return new Transaction(epoch + 1, state, partitions);
    }

    public Transaction withMorePartitions(Collection<TopicPartition> more) {
        return new Transaction(epoch, state, sorted(partitions).plusAll(more));
    }

    public Transaction withoutPartitions() {
        return new Transaction(epoch, state, Set.of());
    }
}
