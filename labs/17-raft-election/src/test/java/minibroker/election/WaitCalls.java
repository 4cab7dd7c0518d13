package minibroker.election;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.util.Random;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/** The random calls of step 3. Any times between the limits are right. */
public final class WaitCalls {
    public void draw(@From(1) @UpTo(3_600_000) int electionMs, @From(1) @UpTo(3_600_000) int backoffMs) {
        var timeouts = new ElectionTimeouts(electionMs, 2_000, backoffMs);
        within("randomElectionMs()", timeouts::randomElectionMs, electionMs, 2L * electionMs);
        within("randomBackoffMs()", timeouts::randomBackoffMs, 0, backoffMs);
    }

    private static void within(String method, ToLongFunction<Random> time, long least, long most) {
        var random = new Random(1);
        var times = LongStream.range(0, 100).map(i -> time.applyAsLong(random)).summaryStatistics();
        var fits = times.getMin() >= least && times.getMax() <= most
            && times.getMax() - times.getMin() >= (most - least) * 3 / 4 - 2;
        expect("100 results of " + method, "from " + times.getMin() + " to " + times.getMax())
            .toSatisfy(fits, "from " + least + " to " + most, "");
    }
}
