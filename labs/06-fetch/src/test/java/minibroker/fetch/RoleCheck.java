package minibroker.fetch;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import minibroker.log.LogOffsets;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Decide how far a client may read")
class RoleCheck {
    private static final long START = 3_000_000_000L;
    private static final LogOffsets OFFSETS = new LogOffsets(START, START + 10, START + 20, START + 30);

    @Test
    @DisplayName("a consumer reads all committed records, and no others")
    @Must("committed")
    void committed() {
        expect("the bound of a consumer; " + OFFSETS, FetchRole.CONSUMER_UNCOMMITTED.bound(OFFSETS)).toBe(OFFSETS.highWatermark(),
            "The records from the high watermark on are not on all in-sync replicas. If the leader fails now, they disappear. "
                + "All records before it are committed.");
    }

    @Test
    @DisplayName("with read_committed, a consumer stops before the first open transaction")
    @Must("transactions")
    void transactions() {
        expect("the bound of a read_committed consumer; " + OFFSETS,
            FetchRole.CONSUMER_COMMITTED.bound(OFFSETS)).toBe(OFFSETS.lastStableOffset(),
            "The transactions between the last stable offset and the high watermark are still open, and may be aborted. "
                + "\"Committed\" has two meanings here: a record is on all in-sync replicas, or its transaction was successful.");
    }

    @Test
    @DisplayName("a follower reads everything")
    @Must("follower")
    void follower() {
        expect("the bound of a follower; " + OFFSETS, FetchRole.FOLLOWER.bound(OFFSETS)).toBe(OFFSETS.logEndOffset(),
            "A record is committed when the followers have it. If they could read only committed records, they would never get a "
                + "new one.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(RoleCalls.class);
    }
}
