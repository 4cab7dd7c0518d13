package minibroker.idempotence;

import static minibroker.runtime.TodoError.todo;

import java.nio.ByteBuffer;
import minibroker.log.AppendDecision;
import minibroker.record.BatchHeader;

/**
 * What one log contains of one producer: its newest epoch, and the {@link ProducerBatches} of this epoch. This class reads the
 * batch headers, and writes the state into snapshots. Kafka: {@code ProducerStateEntry}.
 */
final class ProducerEntry {
    /** The size of an entry with all its batches in a snapshot. */
    static final int MAX_BYTES = 28 + ProducerBatches.MAX_BATCHES * BatchMetadata.BYTES;

    private static final short NO_EPOCH = -1;

    private final long producerId;
    private short epoch = NO_EPOCH;
    private ProducerBatches batches = new ProducerBatches(NO_EPOCH);
    private long endOffset;                  // of the producer's last batch or marker in the log
    private long lastTimestampMs = -1;
    private boolean hasForgottenBatches;

    ProducerEntry(long producerId) {
        this.producerId = producerId;
    }

    long producerId() {
        return producerId;
    }

    /** Decides about a batch that this producer has sent. */
    AppendDecision admit(BatchHeader batch) {
        var answer = batches.answerTo(batch.producerEpoch(), batch.baseSequence(), batch.lastSequence());
        return answer instanceof AppendDecision.Refused refused ? new AppendDecision.Refused(refused.error(),
            "producer %d, epoch %d: %s".formatted(producerId, batch.producerEpoch(), refused.message())) : answer;
    }

    /** Adds a batch that is in the log. The marker of a transaction has an epoch, but no sequence number. */
    void appended(BatchHeader batch) {
        if (batch.producerEpoch() != epoch) {
            hasForgottenBatches |= epoch != NO_EPOCH;
            epoch = batch.producerEpoch();
            batches = new ProducerBatches(epoch);
        }
        endOffset = batch.nextOffset();
        var isOpen = batch.isTransactional() && !batch.isControl();
        lastTimestampMs = isOpen ? Long.MAX_VALUE : Math.min(batch.maxTimestamp(), Long.MAX_VALUE - 1);
        if (!batch.isControl()) {
            hasForgottenBatches |= batches.batches().size() == ProducerBatches.MAX_BATCHES;
            batches.appended(BatchMetadata.of(batch));
        }
    }

    /**
     * Forgets the batches that are no longer in the log. Those that remain are enough: a producer sends its sixth batch only
     * after the first one is acknowledged, so no batch on its way is older than the remembered ones.
     *
     * @param newEndOffset the first offset that was removed
     * @return false if no batch is left, so that the epoch and the next sequence number are unknown
     */
    boolean truncatedTo(long newEndOffset) {
        if (endOffset <= newEndOffset) {
            return true;                                       // nothing of this producer was removed
        }
        endOffset = newEndOffset;
        throw todo("Lab 20, step 3: which batches are still in the log?");
    }

    // ---- snapshots ----

    /** Appends this entry to a snapshot. */
    void write(ByteBuffer out) {
        out.putLong(producerId).putShort(epoch).putLong(endOffset).putLong(lastTimestampMs);
        out.put((byte) (hasForgottenBatches ? 1 : 0)).put((byte) batches.batches().size());
        batches.batches().forEach(batch -> batch.write(out));
    }

    /** Reads an entry that {@link #write} has written. */
    static ProducerEntry read(ByteBuffer in) {
        var entry = new ProducerEntry(in.getLong());
        entry.epoch = in.getShort();
        entry.batches = new ProducerBatches(entry.epoch);
        entry.endOffset = in.getLong();
        entry.lastTimestampMs = in.getLong();
        entry.hasForgottenBatches = in.get() == 1;
        for (int left = in.get(); left > 0; left--) {
            entry.batches.appended(BatchMetadata.read(in));
        }
        return entry;
    }

    /** Returns true if the log had more batches of this producer than we remember, so that reading it again may find them. */
    boolean hasForgottenBatches() {
        return hasForgottenBatches;
    }

    /** Returns the last offset of the batch, or marker, that alone proves the epoch and the next sequence number. */
    long neededBatch() {
        var known = batches.batches();
        return (known.isEmpty() ? endOffset : known.get(known.size() - 1).endOffset()) - 1;
    }

    /** Returns the timestamp of the last batch. In an open transaction it is the largest possible, so that it does not expire. */
    long lastTimestampMs() {
        return lastTimestampMs;
    }
}
