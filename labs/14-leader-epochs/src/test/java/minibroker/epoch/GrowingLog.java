package minibroker.epoch;

import minibroker.epoch.LeaderEpochs.Batch;

/** The epochs of a log that grows and is truncated, for the random calls of all steps. */
final class GrowingLog {
    final LeaderEpochs epochs = new LeaderEpochs();
    final long start;
    long end;
    int epoch;

    GrowingLog(long start, int epoch) {
        this.start = start;
        this.end = start;
        this.epoch = epoch;
    }

    void append(int elections, long records) {
        epoch += elections;
        epochs.appended(new Batch(epoch, end, end + records - 1));
        end += records;
    }

    void truncate(long records) {
        end = Math.max(start, end - records);
        epochs.truncatedTo(end);
    }
}
