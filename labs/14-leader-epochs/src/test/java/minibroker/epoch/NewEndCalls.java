package minibroker.epoch;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import minibroker.epoch.LeaderEpochs.EpochEnd;

/** The random calls of step 3. They write the follower's log, and pass it an answer of the leader. */
public final class NewEndCalls {
    private final GrowingLog log;

    public NewEndCalls(@From(0) long logStartOffset, @UpTo(1_000_000) int firstEpoch, @From(1) long records) {
        log = new GrowingLog(logStartOffset, firstEpoch);
        log.append(0, records);
    }

    /** Appends a batch after the epoch has grown by so much. */
    public void append(@UpTo(2) int elections, @From(1) long records) {
        log.append(elections, records);
    }

    /**
     * The leader names an epoch and its end, both counted back from the end of this log. If this log lacks that epoch, it may
     * keep all of the epoch before, because the next answer removes the rest.
     */
    public long newEnd(@UpTo(4) int epochsBack, @From(-2) long recordsBack) {
        var epoch = Math.max(0, log.epoch - epochsBack);
        var back = epoch == log.epoch ? Math.max(1, recordsBack) : recordsBack;       // a leader answers only if the logs differ
        var leaders = new EpochEnd(epoch, Math.max(0, log.end - back));
        var ours = log.epochs.endOf(leaders.epoch(), log.end);
        var newEnd = EpochTruncation.newEnd(log.epochs, log.end, leaders);
        return ours.epoch() < leaders.epoch() && newEnd == ours.endOffset() ? Math.min(newEnd, leaders.endOffset()) : newEnd;
    }
}
