package minibroker.replication;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;

/** The random calls of step 4. Each one lets time pass first, and lets the leader append records. */
public final class FollowerLagCalls {
    private final FollowerLag lag;
    private long nowMs;
    private long leaderEndOffset;

    public FollowerLagCalls(@From(0) long nowMs, @From(0) long leaderEndOffset) {
        this.nowMs = nowMs;
        this.leaderEndOffset = leaderEndOffset;
        lag = new FollowerLag(nowMs);
    }

    public void fetched(@From(0) long afterMs, @UpTo(2) int newRecords, @UpTo(3) int recordsBehind) {
        nowMs += afterMs;
        leaderEndOffset += newRecords;
        lag.fetched(Math.max(0, leaderEndOffset - recordsBehind), leaderEndOffset, nowMs);
    }

    public boolean isTooLong(@From(0) long afterMs, @UpTo(1) int newRecords, @From(1) long maxLagMs) {
        nowMs += afterMs;
        leaderEndOffset += newRecords;
        return lag.isTooLong(leaderEndOffset, nowMs, maxLagMs);
    }
}
