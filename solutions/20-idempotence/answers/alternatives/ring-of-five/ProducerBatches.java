package minibroker.idempotence;

import java.util.ArrayList;
import java.util.List;
import minibroker.log.AppendDecision;
import org.apache.kafka.common.protocol.Errors;

/** Written from the page: an array in which the sixth batch takes the place of the first, and a field for the next number. */
public final class ProducerBatches {
    public static final int MAX_BATCHES = 5;

    private final int epoch;
    private final BatchMetadata[] ring = new BatchMetadata[MAX_BATCHES];
    private int written;
    private int expected;

    public ProducerBatches(int epoch) {
        this.epoch = epoch;
    }

    public AppendDecision answerTo(int epoch, int baseSequence, int lastSequence) {
        if (epoch < this.epoch) {
            return new AppendDecision.Refused(Errors.INVALID_PRODUCER_EPOCH, "an old producer");
        }
        boolean sameEpoch = epoch == this.epoch;
        for (BatchMetadata batch : batches()) {
            if (sameEpoch && batch.baseSequence() == baseSequence && batch.lastSequence() == lastSequence) {
                return batch.asDuplicate();
            }
        }
        if (baseSequence != (sameEpoch ? expected : 0)) {
            return new AppendDecision.Refused(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, "a batch is missing");
        }
        return AppendDecision.ACCEPT;
    }

    public void appended(BatchMetadata batch) {
        ring[written % MAX_BATCHES] = batch;
        written++;
        expected = (batch.lastSequence() + 1) & Integer.MAX_VALUE;
    }

    public List<BatchMetadata> batches() {
        List<BatchMetadata> result = new ArrayList<>();
        for (int i = Math.max(0, written - MAX_BATCHES); i < written; i++) {
            result.add(ring[i % MAX_BATCHES]);
        }
        return result;
    }
}
