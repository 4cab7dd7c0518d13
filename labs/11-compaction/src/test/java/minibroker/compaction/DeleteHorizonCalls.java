package minibroker.compaction;

import brokerfromscratch.testkit.random.From;
import java.util.OptionalLong;

/** The random calls of step 2. A stored horizon of -1 stands for none. */
public final class DeleteHorizonCalls {
    public OptionalLong next(@From(-1) long storedMs, boolean isCompacted, @From(0) long nowMs, @From(0) long deleteRetentionMs) {
        return DeleteHorizon.next(horizon(storedMs), isCompacted, nowMs, deleteRetentionMs);
    }

    public OptionalLong first(@From(0) long nowMs, @From(0) long deleteRetentionMs) {
        return next(-1, true, nowMs, deleteRetentionMs);
    }

    public boolean isExpired(@From(-1) long storedMs, @From(0) long nowMs) {
        return DeleteHorizon.isExpired(horizon(storedMs), nowMs);
    }

    private static OptionalLong horizon(long storedMs) {
        return storedMs < 0 ? OptionalLong.empty() : OptionalLong.of(storedMs);
    }
}
