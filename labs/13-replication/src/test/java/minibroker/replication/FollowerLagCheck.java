package minibroker.replication;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(4)
@DisplayName("Step 4: Notice a follower that is too slow")
class FollowerLagCheck {
    private static final long MAX_LAG_MS = 30_000;

    private final FollowerLag lag = new FollowerLag(0);

    @Test
    @DisplayName("a follower that is silent and lacks records is too slow after the allowed time")
    @Must("silent")
    void silent() {
        lag.fetched(100, 100, 1_000);
        expect("isTooLong at 31,000 ms", lag.isTooLong(105, 31_000, MAX_LAG_MS)).toBe(false,
            "The follower had everything at 1,000 ms, and 30,000 ms are allowed.");
        expect("isTooLong at 31,001 ms", lag.isTooLong(105, 31_001, MAX_LAG_MS)).toBe(true,
            "The follower had everything at 1,000 ms, and lacks the records from 100 on. Only 30,000 ms are allowed.");
        expect("isTooLong an hour after the last request, without new records", lag.isTooLong(100, 3_600_000, MAX_LAG_MS))
            .toBe(false, "The follower has fetched from 100, and the leader's log still ends there. In a topic that nobody "
                + "writes to, all followers would be removed otherwise.");
    }

    @Test
    @DisplayName("a follower that is always one request behind is fast enough")
    @Must("load")
    void load() {
        for (int i = 1; i <= 100; i++) {
            lag.fetched(10 * i, 10 * (i + 1), 1_000 * i);
        }
        expect("isTooLong after 100 requests, each of them one second behind", lag.isTooLong(1_010, 100_500, MAX_LAG_MS)).toBe(false,
            "New records arrive all the time, so the follower is never at the end. But each request begins where the leader's "
                + "log ended at the request before, one second earlier, and 30,000 ms are allowed.");
        expect("isTooLong at 129,001 ms, if the last request came at 100,000 ms", lag.isTooLong(1_010, 129_001, MAX_LAG_MS))
            .ifSo(!lag.isTooLong(1_010, 130_000, MAX_LAG_MS) && lag.isTooLong(1_010, 130_001, MAX_LAG_MS),
                "the 30,000 ms are counted from the last request, not from the one before it.")
            .toBe(true, "The last request began where the leader's log ended at 99,000 ms. So the follower had everything "
                + "at that time, not later, and 30,000 ms are allowed.");
    }

    @Test
    @DisplayName("a follower that fetches, but falls further and further behind, is too slow")
    @Must("load")
    void fallsBehind() {
        for (int i = 1; i <= 100; i++) {
            lag.fetched(i, 10 * (i + 1), 1_000 * i);
        }
        expect("isTooLong after 100 requests, when the follower has a tenth of the records", lag.isTooLong(1_010, 100_500, MAX_LAG_MS))
            .toBe(true, "Sending a request each second is not enough. The follower has not caught up for 100,500 ms, and "
                + "30,000 ms are allowed.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(FollowerLagCalls.class);
    }
}
