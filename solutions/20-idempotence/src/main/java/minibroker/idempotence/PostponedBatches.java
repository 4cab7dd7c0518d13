package minibroker.idempotence;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import minibroker.log.AppendDecision;
import minibroker.record.BatchHeader;
import org.apache.kafka.common.protocol.Errors;

/**
 * Keeps a producer's batches in order while a log doesn't know that producer. It may then begin with any sequence number, so its
 * second batch could overtake a first one that the broker has told it to send again. Loop thread only.
 */
final class PostponedBatches {
    static final int MAX_REMEMBERED = 10_000;

    private record Writer(String log, long producerId, short epoch) {
        static Writer of(String log, BatchHeader batch) {
            return new Writer(log, batch.producerId(), batch.producerEpoch());
        }
    }

    private final SequencedMap<Writer, Integer> firstSequences = new LinkedHashMap<>();
    private long incompleteUntilMs = Long.MIN_VALUE;           // until then, a postponed batch may be missing from the map

    /** Remembers the batch, and returns the error after which all clients send it again. */
    AppendDecision postpone(String log, BatchHeader batch, long nowMs, String reason) {
        add(log, batch, nowMs);
        return new AppendDecision.Refused(Errors.NOT_ENOUGH_REPLICAS, reason);
    }

    void add(String log, BatchHeader batch, long nowMs) {
        firstSequences.merge(Writer.of(log, batch), batch.baseSequence(), Math::min);
        if (firstSequences.size() > MAX_REMEMBERED) {
            firstSequences.pollFirstEntry();
            incompleteUntilMs = nowMs + ProducerLimit.RETRY_MS;
        }
    }

    /** Refuses a batch that follows a postponed one. In doubt, it's postponed once, because producers retry in their order. */
    AppendDecision admit(String log, BatchHeader batch, long nowMs) {
        var first = firstSequences.get(Writer.of(log, batch));
        if (first == null) {
            var isInDoubt = nowMs < incompleteUntilMs && batch.baseSequence() > 0;
            return isInDoubt ? postpone(log, batch, nowMs, "an earlier batch may have to come first") : AppendDecision.ACCEPT;
        }
        return batch.baseSequence() <= first ? AppendDecision.ACCEPT : new AppendDecision.Refused(
                Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, "expected sequence %d, received %d".formatted(first, batch.baseSequence()));
    }

    /** Forgets the batch's producer, because from now on the log checks its sequence numbers. */
    void appended(String log, BatchHeader batch) {
        if (!firstSequences.isEmpty()) {
            firstSequences.remove(Writer.of(log, batch));
        }
    }
}
