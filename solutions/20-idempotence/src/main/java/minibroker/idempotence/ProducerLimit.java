package minibroker.idempotence;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Limits how many producers all logs of a broker remember together. When there are too many, the one that has not written for the
 * longest time is forgotten.
 *
 * <p>Without this limit, a client that invents producer ids could fill the heap, and the broker could not even start again,
 * because its logs would contain all those ids. A forgotten producer may continue like any unknown one (KIP-360); only a retry of
 * a batch that it wrote before would be appended again. Kafka has no such limit; KIP-936 proposes one. Loop thread only.
 */
final class ProducerLimit {
    /** Heap memory for a producer with five batches, and for its places in two maps. */
    static final int BYTES_PER_PRODUCER = 512;

    private final long maxProducers;
    private final LinkedHashMap<ProducerEntry, ProducerState> byLastWrite = new LinkedHashMap<>(16, 0.75f, true);

    /** @param maxProducers at least one producer is remembered in any case */
    ProducerLimit(long maxProducers) {
        this.maxProducers = Math.max(1, maxProducers);
    }

    /** Called when the producer {@code entry} has written to the log of {@code state}. */
    void written(ProducerEntry entry, ProducerState state) {
        byLastWrite.put(entry, state);
        if (byLastWrite.size() > maxProducers) {
            var oldest = byLastWrite.entrySet().iterator().next();
            oldest.getValue().forget(oldest.getKey());
        }
    }

    /** Called when a log has forgotten the producer {@code entry}. */
    void forgotten(ProducerEntry entry) {
        byLastWrite.remove(entry);
    }

    /** Returns the producers that one log remembers. */
    Stream<ProducerEntry> producersOf(ProducerState state) {
        return byLastWrite.entrySet().stream().filter(each -> each.getValue() == state).map(Map.Entry::getKey);
    }

    /** The number of producers that all logs remember. */
    int size() {
        return byLastWrite.size();
    }
}
