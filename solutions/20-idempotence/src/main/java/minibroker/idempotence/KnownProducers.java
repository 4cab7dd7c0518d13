package minibroker.idempotence;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import minibroker.log.DerivedState;
import minibroker.log.DerivedStateFactory;
import minibroker.metadata.PartitionListener;
import minibroker.record.BatchHeader;
import minibroker.runtime.Clock;
import minibroker.runtime.Storage;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives each log of a broker its {@link ProducerState}, and lists the producers for tools. Loop thread only. */
public final class KnownProducers implements DerivedStateFactory, PartitionListener {
    private static final Logger LOG = LoggerFactory.getLogger(KnownProducers.class);

    /** A producer of one partition. Its last sequence number is -1 if it has written nothing in this epoch. */
    public record Producer(long id, short epoch, int lastSequence, long lastTimestampMs) {}

    /** What all logs of a broker use. */
    record Shared(Clock clock, LongSupplier expirationMs, ProducerLimit limit, PostponedBatches postponed,
            LimitWarnings warnings) {}

    private final Shared shared;
    private final Map<TopicIdPartition, LimitedProducerState> states = new LinkedHashMap<>();

    /** @param heapBytes heap memory for the producers of all logs; those that may still retry can take more */
    public KnownProducers(Clock clock, long expirationMs, long heapBytes) {
        this(clock, () -> expirationMs, heapBytes);
    }

    KnownProducers(Clock clock, LongSupplier expirationMs, long heapBytes) {
        this(clock, expirationMs, heapBytes / ProducerLimit.BYTES_PER_PRODUCER, LOG::warn);
    }

    KnownProducers(Clock clock, LongSupplier expirationMs, long usualProducers, Consumer<String> warn) {
        var warnings = new LimitWarnings(clock, expirationMs, usualProducers, warn);
        var limit = new ProducerLimit(usualProducers, warnings::forcedOut);
        this.shared = new Shared(clock, expirationMs, limit, new PostponedBatches(), warnings);
    }

    @Override
    public List<DerivedState> create(TopicIdPartition partition, Storage storage, String directory) {
        gone(partition);                     // an earlier attempt to open the log may have failed halfway
        var state = new LimitedProducerState(shared, storage, directory);
        states.put(partition, state);
        return List.of(state);
    }

    @Override
    public void gone(TopicIdPartition partition) {
        Optional.ofNullable(states.remove(partition)).ifPresent(LimitedProducerState::close);
    }

    /** Notes that the producer was told to send this batch again, so that its later batches don't overtake it. */
    public void postponed(TopicIdPartition partition, BatchHeader batch) {
        states.get(partition).postponed(batch);
    }

    /** Returns the producers that the partition remembers, unless they have expired. */
    public List<Producer> of(TopicIdPartition partition) {
        return Stream.ofNullable(states.get(partition)).flatMap(LimitedProducerState::producers).map(entry -> {
            var saved = SavedEntry.of(entry);
            return new Producer(entry.producerId(), saved.epoch(), saved.lastSequence(), entry.lastTimestampMs());
        }).toList();
    }
}
