package minibroker.epoch;

import static minibroker.runtime.TodoError.todo;

import java.util.List;

/**
 * The list of leader epochs in one log, and where each of them begins. Two brokers compare their lists to find the offset up to
 * which their logs are equal.
 *
 * <pre>
 *   batches in the log       | epoch 1: 0..9 | epoch 1: 10..19 | epoch 3: 20..24 | epoch 3: 25..29 |
 *   first batch of an epoch    ^                                 ^
 * </pre>
 *
 * <p><b>Invariant:</b> the list has the first batch of each epoch in the log, and nothing else.
 *
 * <p>Each epoch has one leader, and it never changes a record. So if two logs contain the same epoch, they are equal up to the
 * end of this epoch in the log where it ends earlier. The class reads no files and has no connection. {@link LeaderEpochState}
 * and {@link EpochComparison} call it. Kafka: {@code LeaderEpochFileCache}.
 */
public final class LeaderEpochs {
    /**
     * A batch in the log. The leader of one epoch has written all of its records.
     *
     * @param lastOffset inclusive. Nobody but the compaction of the log needs it
     */
    public record Batch(int epoch, long baseOffset, long lastOffset) {}

    /** An epoch, and the first offset after its records. */
    public record EpochEnd(int epoch, long endOffset) {}

    /** A batch was written at the end of the log. Its epoch is the same as that of the batch before, or larger. */
    public void appended(Batch batch) {
        throw todo("Lab 14, step 1: when does this batch belong in the list?");
    }

    /** Returns the first batch of each epoch, in the order of the log. */
    public List<Batch> firstBatches() {
        throw todo("Lab 14, step 1: return the list");
    }

    /**
     * Returns the last epoch in this log that is not larger than {@code epoch}, and where it ends. If there is none, the result
     * is {@code epoch} itself, and the offset at which the first batch begins. In an empty log, that is its end.
     *
     * @param logEndOffset the end of this log
     */
    public EpochEnd endOf(int epoch, long logEndOffset) {
        throw todo("Lab 14, step 1: which epoch is the last one up to this, and what comes after it?");
    }

    /** All batches from {@code endOffset} on were removed from the log. */
    public void truncatedTo(long endOffset) {
        throw todo("Lab 14, step 1: which epochs are not in the log any more?");
    }
}
