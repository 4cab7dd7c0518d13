package workbook.operations;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import workbook.operations.Latency.Timer;
import workbook.operations.Latency.Trip;

@Step(2)
@DisplayName("Measure without flattering")
class LatencyCheck {
    private static List<Trip> taking(double... millis) {
        return DoubleStream.of(millis).mapToObj(each -> new Trip(1_000, 1_000, 1_000 + each)).toList();
    }

    @Test
    @DisplayName("a percentile is the time of a real reading, at the first rank that covers its share")
    @Must("rank")
    void ranks() {
        var trips = taking(40, 10, 900, 30, 20);
        expect("the 50th percentile of 40, 10, 900, 30 and 20 ms", Latency.percentileMs(trips, 50)).toBe(30.0,
                "Sort a copy of the times. Two of five readings are only 40 %, so half of them needs three.");
        expect("their 40th percentile", Latency.percentileMs(trips, 40)).toBe(20.0,
                "Two of five readings are 40 %, and the second one has the index 1.");
        expect("their 81st percentile", Latency.percentileMs(trips, 81)).toBe(900.0, "Four readings are only 80 %. Round up.");
        expect("their 100th percentile", Latency.percentileMs(trips, 100)).toBe(900.0, "It is the slowest reading.");
        expect("their 1st percentile", Latency.percentileMs(trips, 1)).toBe(10.0, "It is the fastest reading.");
    }

    @Test
    @DisplayName("a reading also waits while the program cannot send it")
    @Must("due")
    void countsFromDue() {
        // one reading is due every 10 ms. The first send blocks until 500 ms; all else takes 2 ms
        var trips = IntStream.range(0, 100).mapToObj(i ->
                new Trip(10 * i, i == 0 ? 0 : Math.max(500, 10 * i), Math.max(500, 10 * i) + 2.0)).toList();
        expect("the 90th percentile of one second in which send has blocked for half of the time",
                Latency.percentileMs(trips, 90)).toBe(402.0,
                "From sentMs on, only one reading was slow. But 49 others were waiting for their turn: count from dueMs.");
    }

    @Test
    @DisplayName("a reading that never arrives is slower than all others")
    @Must("lost")
    void countsLost() {
        var trips = List.of(new Trip(0, 0, null), new Trip(1, 1, 6.0), new Trip(2, 2, null), new Trip(3, 3, 10.0));
        expect("the 50th percentile if two readings take 5 and 7 ms, and two are lost", Latency.percentileMs(trips, 50))
                .toBe(7.0, "If lost readings are left out, a system gets faster by losing the slow ones.");
        expect("their 75th percentile", Latency.percentileMs(trips, 75)).toBe(Double.POSITIVE_INFINITY,
                "There is no time within which three of the four have arrived.");
    }

    @Test
    @DisplayName("the mean between two looks has only the requests between them")
    @Must("between")
    void meanOfInterval() {
        var found = Latency.meanMsBetween(new Timer(900, 2), new Timer(1_000, 5));
        expect("the mean of the last 100 requests, if the first 900 had 2 ms and all 1,000 have 5 ms", found)
                .toSatisfy(Math.abs(found - 32) < 1e-6, "32.0",
                        "Count times mean is the sum of all times. Sums can be subtracted.");
        expect("the mean if there was no request", Latency.meanMsBetween(new Timer(900, 2), new Timer(900, 2))).toBe(0.0,
                "0.0 / 0 is NaN, and no alarm with a limit ever fires for that.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(LatencyCalls.class, 60);
    }
}
