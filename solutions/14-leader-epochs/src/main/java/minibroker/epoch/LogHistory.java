package minibroker.epoch;

import minibroker.epoch.LeaderEpochs.EpochEnd;
import minibroker.log.PartitionLog;
import minibroker.metadata.LogEnd;

/** Compares a log of this broker with that of another one, for the recoveries of later layers. Loop thread only. */
public interface LogHistory {
    /** Returns where this log ends. */
    LogEnd end();

    /** Returns true if this log has all records of one that ends there, or has deleted them. */
    boolean contains(LogEnd other);

    /** Returns the history of an open log. */
    static LogHistory of(PartitionLog log, EpochComparison epochs) {
        return new LogHistory() {
            @Override
            public LogEnd end() {
                return new LogEnd(new EpochTruncation(epochs).lastEpoch(log), log.offsets().logEndOffset());
            }

            @Override
            public boolean contains(LogEnd other) {
                var endOffset = log.offsets().logEndOffset();
                return other.epoch() < 0 ? endOffset >= other.offset() : EpochComparison
                        .diverging(epochs.of(log.partition()), endOffset, other.epoch(), other.offset()).isEmpty();
            }
        };
    }

    /** Returns the offset at which {@link EpochTruncation#diverged} will cut a log, given the same arguments. */
    static long cutOffset(PartitionLog log, EpochComparison epochs, int epoch, long endOffset) {
        return EpochTruncation.newEnd(epochs.of(log.partition()), log.offsets().logEndOffset(), new EpochEnd(epoch, endOffset));
    }
}
