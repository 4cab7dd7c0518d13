package minibroker.transaction;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minibroker.log.DerivedState;
import minibroker.log.DerivedStateFactory;
import minibroker.metadata.PartitionListener;
import minibroker.produce.Partitions;
import minibroker.runtime.Storage;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/** Gives each log of a broker its {@link PartitionTransactions}, and finds them again. Loop thread only. */
public final class TransactionalPartitions implements DerivedStateFactory, PartitionListener {
    private final Map<TopicIdPartition, PartitionTransactions> states = new LinkedHashMap<>();
    private Partitions partitions;

    /** Sets the partitions, which need this object for their logs and are therefore created later. */
    public void begin(Partitions hosted) {
        partitions = hosted;
    }

    @Override
    public List<DerivedState> create(TopicIdPartition partition, Storage storage, String directory) {
        var state = new PartitionTransactions(storage, directory);
        states.put(partition, state);
        return List.of(state);
    }

    @Override
    public void gone(TopicIdPartition partition) {
        states.remove(partition);
    }

    /** Returns true if a transaction is open in this partition, and its last batch has a timestamp before {@code wallMs}. */
    public boolean hasTransactionIdleSince(TopicIdPartition partition, long wallMs) {
        return hosted(partition).stream().flatMap(state -> state.withOpenTransaction().stream())
                .anyMatch(producer -> producer.lastTimestampMs() < wallMs);
    }

    /** Returns the state of a partition if this broker has a replica of it. */
    Optional<PartitionTransactions> hosted(TopicIdPartition partition) {
        return partitions.find(partition).filter(here -> here.log() != null).map(here -> states.get(partition));
    }

    /** Returns the state of a partition if this broker leads it. */
    Optional<PartitionTransactions> led(TopicIdPartition partition) {
        return partitions.find(partition).filter(here -> here.leaderError(-1) == Errors.NONE).map(here -> states.get(partition));
    }
}
