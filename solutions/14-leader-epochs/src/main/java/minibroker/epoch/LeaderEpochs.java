package minibroker.epoch;

import java.util.ArrayList;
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

    // lesson-member::step1[]
    private final List<Batch> firstBatches = new ArrayList<>();            // in the order of the log, so the epochs grow

    // end::step1
    /** A batch was written at the end of the log. Its epoch is the same as that of the batch before, or larger. */
    // tag::appended[]
    public void appended(Batch batch) {
        // lesson::step1[todo="when does this batch belong in the list?"]
        if (firstBatches.isEmpty() || firstBatches.get(firstBatches.size() - 1).epoch() < batch.epoch()) {
            firstBatches.add(batch);
        }
        // end::step1
    }
    // end::appended[]

    /** Returns the first batch of each epoch, in the order of the log. */
    public List<Batch> firstBatches() {
        // lesson::step1[todo="return the list"]
        return firstBatches;
        // end::step1
    }

    /**
     * Returns the last epoch in this log that is not larger than {@code epoch}, and where it ends. If there is none, the result
     * is {@code epoch} itself, and the offset at which the first batch begins. In an empty log, that is its end.
     *
     * @param logEndOffset the end of this log
     */
    // tag::end-of[]
    public EpochEnd endOf(int epoch, long logEndOffset) {
        // lesson::step1[todo="which epoch is the last one up to this, and what comes after it?"]
        var found = epoch;
        for (var first : firstBatches) {
            if (first.epoch() > epoch) {
                return new EpochEnd(found, first.baseOffset());
            }
            found = first.epoch();
        }
        return new EpochEnd(found, logEndOffset);
        // end::step1
    }
    // end::end-of[]

    /** All batches from {@code endOffset} on were removed from the log. */
    // tag::truncated[]
    public void truncatedTo(long endOffset) {
        // lesson::step1[todo="which epochs are not in the log any more?"]
        firstBatches.removeIf(first -> first.baseOffset() >= endOffset);
        // end::step1
    }
    // end::truncated[]
}
