package minibroker.epoch;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.util.List;
import minibroker.epoch.LeaderEpochs.EpochEnd;

/** The random calls of step 1. */
public final class LeaderEpochsCalls {
    private final GrowingLog log;

    public LeaderEpochsCalls(@From(0) long logStartOffset, @UpTo(1_000_000) int firstEpoch) {
        log = new GrowingLog(logStartOffset, firstEpoch);
    }

    /** Appends a batch after the epoch has grown by so much. */
    public void append(@UpTo(2) int elections, @From(1) long records) {
        log.append(elections, records);
    }

    public void truncate(@From(0) long records) {
        log.truncate(records);
    }

    public EpochEnd endOf(@From(-2) @UpTo(6) int epochsAgo) {
        return log.epochs.endOf(Math.max(0, log.epoch - epochsAgo), log.end);
    }

    /** Leaves out the last offsets, which may or may not be lowered when a part of a batch is removed. */
    public List<String> firstBatches() {
        return log.epochs.firstBatches().stream().map(batch -> "epoch " + batch.epoch() + " from " + batch.baseOffset()).toList();
    }
}
