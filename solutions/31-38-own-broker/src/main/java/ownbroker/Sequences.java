package ownbroker;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;

/** The last batches of each producer in one partition, by which we recognise a retry. */
final class Sequences {
    /** A producer has at most five batches without a response, so it repeats no older one. */
    private static final int REMEMBERED = 5;

    /** After some errors, a producer raises its epoch, and counts from 0 again. */
    private record Producer(long id, short epoch) {
    }

    private final Map<Producer, Deque<RecordBatch>> recent = new HashMap<>();

    private Deque<RecordBatch> fromSameProducer(RecordBatch batch) {
        var producer = new Producer(batch.producerId(), batch.producerEpoch());
        return recent.computeIfAbsent(producer, unknown -> new ArrayDeque<>());
    }

    void remember(RecordBatch batch) {
        var stored = fromSameProducer(batch);
        if (batch.hasProducerId()) {
            stored.addLast(batch);
        }
        if (stored.size() > REMEMBERED) {
            stored.removeFirst();
        }
    }

    /** Returns the stored batch that this one repeats, if there is one. */
    Optional<RecordBatch> originalOf(RecordBatch batch) {
        return fromSameProducer(batch).stream()
            .filter(each -> each.baseSequence() == batch.baseSequence())
            .filter(each -> each.lastSequence() == batch.lastSequence())
            .findFirst();
    }

    /** Throws if storing this batch, which is no known retry, would break its producer's order. */
    void requireNext(RecordBatch batch) {
        var last = fromSameProducer(batch).peekLast();
        var next = last == null ? 0 : DefaultRecordBatch.incrementSequence(last.lastSequence(), 1);
        if (batch.hasProducerId() && batch.baseSequence() != next) {
            throw Errors.OUT_OF_ORDER_SEQUENCE_NUMBER.exception();
        }
    }
}
