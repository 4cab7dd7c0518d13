package minibroker.idempotence;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import minibroker.log.DerivedState;
import minibroker.log.DerivedStateFactory;
import minibroker.log.StateSnapshots;
import minibroker.metadata.PartitionListener;
import minibroker.runtime.Clock;
import minibroker.runtime.Storage;
import org.apache.kafka.common.TopicIdPartition;

/** Gives each log of a broker its {@link ProducerState}, and lists the producers for tools. Loop thread only. */
public final class KnownProducers implements DerivedStateFactory, PartitionListener {
    /** A producer of one partition. Its last sequence number is -1 if it has written nothing in this epoch. */
    public record Producer(long id, short epoch, int lastSequence, long lastTimestampMs) {}

    private final Clock clock;
    private final long expirationMs;
    private final ProducerLimit limit;
    private final Map<TopicIdPartition, ProducerState> states = new LinkedHashMap<>();

    /** @param heapBytes heap memory for the producers of all logs */
    public KnownProducers(Clock clock, long expirationMs, long heapBytes) {
        this.clock = clock;
        this.expirationMs = expirationMs;
        this.limit = new ProducerLimit(heapBytes / ProducerLimit.BYTES_PER_PRODUCER);
    }

    @Override
    public List<DerivedState> create(TopicIdPartition partition, Storage storage, String directory) {
        var state = new ProducerState(clock, () -> expirationMs, limit, new StateSnapshots(storage, directory, ".producers"));
        states.put(partition, state);
        return List.of(state);
    }

    @Override
    public void gone(TopicIdPartition partition) {
        states.remove(partition);
    }

    /** Returns the producers that the partition remembers. */
    public List<Producer> of(TopicIdPartition partition) {
        return limit.producersOf(states.get(partition)).map(KnownProducers::describe).toList();
    }

    /** Reads the entry's snapshot, which has the epoch after the id, and ends with the last batch. */
    private static Producer describe(ProducerEntry entry) {
        var saved = ByteBuffer.allocate(ProducerEntry.MAX_BYTES);
        entry.write(saved);
        var hasBatch = saved.remaining() < ProducerBatches.MAX_BATCHES * BatchMetadata.BYTES;
        var sequence = hasBatch ? BatchMetadata.read(saved.position(saved.position() - BatchMetadata.BYTES)).lastSequence() : -1;
        return new Producer(entry.producerId(), saved.getShort(Long.BYTES), sequence, entry.lastTimestampMs());
    }
}
