package minibroker.epoch;

import java.util.TreeMap;
import minibroker.epoch.LeaderEpochs.Batch;

/** The epochs of a log that grows and is truncated, for the random calls of all steps. */
final class GrowingLog {
    final LeaderEpochs epochs = new LeaderEpochs();
    final long start;
    long end;
    int epoch;
    private final TreeMap<Long, Integer> batches = new TreeMap<>();            // the epoch of each, by its base offset

    GrowingLog(long start, int epoch) {
        this.start = start;
        this.end = start;
        this.epoch = epoch;
    }

    void append(int elections, long records) {
        epoch += elections;
        epochs.appended(new Batch(epoch, end, end + records - 1));
        batches.put(end, epoch);
        end += records;
    }

    /** Returns false if this log has the epoch, but begins it too late: an epoch begins at the same offset in all logs. */
    boolean allowsEnd(int otherEpoch, long otherEnd) {
        return !batches.containsValue(otherEpoch) || batches.headMap(otherEnd).containsValue(otherEpoch)
            || otherEnd <= start && batches.firstEntry().getValue() == otherEpoch;
    }

    /** The next batch may have a smaller epoch than the removed ones, because it comes from another leader. */
    void truncate(long records) {
        end = Math.max(start, end - records);
        epochs.truncatedTo(end);
        batches.tailMap(end).clear();
        epoch = batches.isEmpty() ? Math.max(0, epoch - 1) : batches.lastEntry().getValue();
    }
}
