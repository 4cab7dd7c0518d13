package minibroker.election;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Review;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.story.Stories;
import java.util.Random;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Do not ask at the same time")
class WaitCheck {
    private static final ElectionTimeouts TIMEOUTS = new ElectionTimeouts(1_000, 2_000, 100);

    @Test
    @DisplayName("brokers that ask at the same moment elect a controller soon")
    @Must("soon")
    void soon() {
        Stories.check(100, new SameMoment());
    }

    @Test
    @DisplayName("randomElectionMs() is within its limits")
    @Must("limits")
    void limits() {
        within("randomElectionMs()", random -> TIMEOUTS.randomElectionMs(random), 1_000, 2_000,
            "A broker that waits for less than electionMs asks again before the answers can arrive.");
    }

    @Test
    @DisplayName("randomBackoffMs() is within its limits")
    @Must("limits")
    void limitsOfBackoff() {
        within("randomBackoffMs()", random -> TIMEOUTS.randomBackoffMs(random), 0, 100,
            "This is a short pause after an election that nobody can win.");
    }

    private static void within(String method, ToLongFunction<Random> time, long least, long most, String suspicion) {
        var random = new Random(1);
        var times = LongStream.range(0, 10_000).map(i -> time.applyAsLong(random)).summaryStatistics();
        expect("10,000 results of " + method, "from %d to %d".formatted(times.getMin(), times.getMax()))
            .toSatisfy(times.getMin() >= least && times.getMax() <= most, "from %d to %d".formatted(least, most), suspicion);
        expect("10,000 results of " + method, "from %d to %d".formatted(times.getMin(), times.getMax()))
            .toSatisfy(times.getMax() - times.getMin() > (most - least) / 2, "from %d to %d".formatted(least, most),
                "The more the times differ, the less often two brokers ask at the same moment.");
    }

    @Test
    @DisplayName("the random numbers come from the given source")
    @Review
    void repeatable() {
        var first = TIMEOUTS.randomElectionMs(new Random(7));
        expect("the time for the same seed", TIMEOUTS.randomElectionMs(new Random(7))).toBe(first,
            "With a random source of your own, a simulated election cannot be repeated.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.check(WaitCalls.class, 20);
    }
}
