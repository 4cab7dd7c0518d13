package minibroker.epoch;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.util.Optional;
import minibroker.epoch.LeaderEpochs.EpochEnd;

/** The random calls of step 2. They write the leader's log, and ask about the end of a follower. */
public final class DivergingCalls {
    private final GrowingLog log;

    public DivergingCalls(@From(0) long logStartOffset, @UpTo(1_000_000) int firstEpoch) {
        log = new GrowingLog(logStartOffset, firstEpoch);
    }

    /** Appends a batch after the epoch has grown by so much. */
    public void append(@UpTo(2) int elections, @From(1) long records) {
        log.append(elections, records);
    }

    /** Returns an empty result without a call if no follower can end like this. */
    public Optional<EpochEnd> diverging(@From(-1) @UpTo(4) int epochsBehind, @From(-2) long recordsBehind) {
        var epoch = Math.max(0, log.epoch - epochsBehind);
        var end = Math.max(Math.max(1, log.start), log.end - recordsBehind);
        return log.allowsEnd(epoch, end) ? EpochComparison.diverging(log.epochs, log.end, epoch, end) : Optional.empty();
    }
}
