// since::33
package ownbroker;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;

/** The last batches of each producer in one partition, by which a retry is recognised. The replay of the journal rebuilds it. */
final class Sequences {
    /** A producer sends at most five batches before it waits for a response, so it can repeat no older one. */
    private static final int REMEMBERED = 5;

    /** After some errors, a producer raises its epoch and counts from 0 again. */
    private record Producer(long id, short epoch) {
        static Producer of(RecordBatch batch) {
            return new Producer(batch.producerId(), batch.producerEpoch());
        }
    }

    private final Map<Producer, Deque<RecordBatch>> recent = new HashMap<>();

    // tag::repeat[]
    /** Returns where this batch is stored already, or nothing if it is the next one. Throws if a batch before it is missing. */
    Optional<Long> baseOffsetOfRepeat(RecordBatch batch) {
        if (!batch.hasProducerId()) {
            return Optional.empty();
        }
        var stored = recent.getOrDefault(Producer.of(batch), new ArrayDeque<>());
        var repeat = stored.stream()
            .filter(each -> each.baseSequence() == batch.baseSequence() && each.lastSequence() == batch.lastSequence())
            .findFirst();
        var next = stored.isEmpty() ? 0 : DefaultRecordBatch.incrementSequence(stored.getLast().lastSequence(), 1);
        if (repeat.isEmpty() && batch.baseSequence() != next) {
            throw Errors.OUT_OF_ORDER_SEQUENCE_NUMBER.exception();
        }
        return repeat.map(RecordBatch::baseOffset);
    }
    // end::repeat[]

    void remember(RecordBatch batch) {
        var stored = recent.computeIfAbsent(Producer.of(batch), producer -> new ArrayDeque<>());
        stored.addLast(batch);
        if (stored.size() > REMEMBERED) {
            stored.removeFirst();
        }
    }
}
