package minibroker.transaction;

import static minibroker.runtime.TodoError.todo;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import minibroker.log.AppendDecision;
import minibroker.log.AppendOrigin;
import minibroker.record.BatchHeader;
import minibroker.record.TransactionMarker;
import minibroker.runtime.Storage;
import org.apache.kafka.common.protocol.Errors;

/**
 * The transactional producers of one log: who has a transaction open, and which epochs are fenced. A snapshot has one entry for
 * each of them, with the fields of {@link Producer} in their order. Kafka has this in {@code ProducerStateManager}.
 */
final class PartitionTransactions extends TransactionalLogState {
    /** Older ones are forgotten. They remain fenced, because the first batch of a transaction needs the coordinator's consent. */
    private static final int MAX_IDLE_PRODUCERS = 1_000;
    private static final int BYTES_PER_PRODUCER = 4 * Long.BYTES + Integer.BYTES + Short.BYTES;

    /**
     * What the log contains of one producer. Each number is -1 if there is none.
     *
     * @param coordinatorEpoch in its last marker
     * @param markerOffset     of its last marker
     * @param firstOffset      of its open transaction
     */
    record Producer(long id, short epoch, int coordinatorEpoch, long markerOffset, long firstOffset, long lastTimestampMs) {
        boolean isKnown() {
            return epoch >= 0;
        }

        boolean isOpenIn(short producerEpoch) {
            return firstOffset >= 0 && epoch == producerEpoch;
        }

        /**
         * Rejects a delayed marker, because it would end a later transaction than its own (KIP-1228).
         *
         * @param hasNextEpoch true if the end of its transaction has raised the epoch, so that the batches have a lower one
         */
        Errors markerError(short markerEpoch, int markerCoordinatorEpoch, boolean hasNextEpoch) {
            throw todo("Lab 21, step 2: compare the epochs of the marker with those in the log");
        }
    }

    private final Map<Long, Producer> open = new LinkedHashMap<>();
    private final Map<Long, Producer> idle = new LinkedHashMap<>();            // in the order of their last markers

    PartitionTransactions(Storage storage, String directory) {
        super(storage, directory, ".transactions");
    }

    Producer producer(long id) {
        var known = open.getOrDefault(id, idle.get(id));
        return known != null ? known : new Producer(id, (short) -1, -1, -1, -1, -1);
    }

    Collection<Producer> withOpenTransaction() {
        return open.values();
    }

    @Override
    public AppendDecision admit(BatchHeader batch, AppendOrigin origin) {
        return batch.isTransactional() || open.isEmpty() || !open.containsKey(batch.producerId()) ? AppendDecision.ACCEPT
                : new AppendDecision.Refused(Errors.INVALID_TXN_STATE,
                        "producer " + batch.producerId() + " has an open transaction, but the batch is not transactional");
    }

    @Override
    protected void written(BatchHeader batch) {
        var before = producer(batch.producerId());
        put(new Producer(before.id(), batch.producerEpoch(), before.coordinatorEpoch(), before.markerOffset(),
                before.firstOffset() >= 0 ? before.firstOffset() : batch.baseOffset(), batch.maxTimestamp()));
    }

    @Override
    public void transactionEnded(BatchHeader batch, TransactionMarker marker) {
        put(new Producer(batch.producerId(), batch.producerEpoch(), marker.coordinatorEpoch(), batch.baseOffset(), -1,
                batch.maxTimestamp()));
    }

    private void put(Producer producer) {
        open.remove(producer.id());
        idle.remove(producer.id());
        (producer.firstOffset() >= 0 ? open : idle).put(producer.id(), producer);
        if (idle.size() > MAX_IDLE_PRODUCERS) {
            idle.remove(idle.keySet().iterator().next());
        }
    }

    @Override
    protected ByteBuffer snapshot() {
        var out = ByteBuffer.allocate((open.size() + idle.size()) * BYTES_PER_PRODUCER);
        Stream.concat(open.values().stream(), idle.values().stream()).forEach(each -> out.putLong(each.id())
                .putShort(each.epoch()).putInt(each.coordinatorEpoch()).putLong(each.markerOffset()).putLong(each.firstOffset())
                .putLong(each.lastTimestampMs()));
        return out.flip();
    }

    @Override
    protected void restore(ByteBuffer in) {
        open.clear();
        idle.clear();
        while (in.hasRemaining()) {
            put(new Producer(in.getLong(), in.getShort(), in.getInt(), in.getLong(), in.getLong(), in.getLong()));
        }
    }
}
