package minibroker.epoch;

import java.io.IOException;
import minibroker.epoch.LeaderEpochs.EpochEnd;
import minibroker.log.PartitionLog;
import minibroker.replication.Truncation;

/**
 * The follower's part: removes the records that the leader does not have, and keeps all others. {@link EpochComparison} is the
 * leader's part. Kafka: {@code AbstractFetcherThread.truncateOnFetchResponse}. Loop thread only.
 */
public final class EpochTruncation implements Truncation {
    private final EpochComparison epochs;

    public EpochTruncation(EpochComparison epochs) {
        this.epochs = epochs;
    }

    /** Removes nothing. The first Fetch shows whether the new leader lacks any of our records. */
    @Override
    public void beforeFollowing(PartitionLog log) {}

    @Override
    public int lastEpoch(PartitionLog log) {
        var first = epochs.of(log.partition()).firstBatches();
        return first.isEmpty() ? UNKNOWN_EPOCH : first.get(first.size() - 1).epoch();
    }

    @Override
    public void diverged(PartitionLog log, int epoch, long endOffset) throws IOException {
        var newEnd = newEnd(epochs.of(log.partition()), log.offsets().logEndOffset(), new EpochEnd(epoch, endOffset));
        if (newEnd < log.offsets().logStartOffset()) {
            log.truncateFullyAndStartAt(newEnd);               // nothing is left in common
        } else {
            log.truncateTo(newEnd);
        }
    }

    /**
     * Returns where our log must end, so that the next Fetch can continue from there. The records after that are removed.
     *
     * @param ours    the epochs in our log, which ends at {@code logEndOffset}
     * @param leaders the last epoch in the leader's log that is not larger than our last one, and where it ends there
     */
    // tag::new-end[]
    static long newEnd(LeaderEpochs ours, long logEndOffset, EpochEnd leaders) {
        // lesson::step3[todo="up to which offset can both logs be equal?"]
        return Math.min(leaders.endOffset(), ours.endOf(leaders.epoch(), logEndOffset).endOffset());
        // end::step3
    }
    // end::new-end[]
}
