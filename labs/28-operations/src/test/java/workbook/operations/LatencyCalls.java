package workbook.operations;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The random calls of step 2. */
public final class LatencyCalls {
    private final List<Latency.Trip> trips = new ArrayList<>();

    /** Adds a trip whose {@code send} has waited. It takes one more quarter of a millisecond, and is lost if it takes -1. */
    public void trip(@From(0) long dueMs, @UpTo(1_000) int blockedMs, @From(-1) int tookMs) {
        trips.add(new Latency.Trip(dueMs, dueMs + blockedMs, tookMs < 0 ? null : dueMs + blockedMs + 0.25 + tookMs));
    }

    public double percentileMs(@From(1) @UpTo(100) int percent) {
        return trips.isEmpty() ? 0 : Latency.percentileMs(List.copyOf(trips), percent);
    }

    /** Asks about a hundred other trips, which take 1 to 100 ms. */
    public double percentileOfHundred(@From(1) @UpTo(100) int percent) {
        var hundred = IntStream.rangeClosed(1, 100).mapToObj(ms -> new Latency.Trip(0, 0, (double) ms)).toList();
        return Latency.percentileMs(hundred, percent);
    }

    /** Returns the mean of the new requests in tenths of a millisecond. */
    public long meanBetween(@UpTo(1L << 33) long oldRequests, @UpTo(9) int oldMeanMs, @UpTo(1L << 33) long newRequests,
            @UpTo(9) int newMeanMs) {
        var count = oldRequests + newRequests;
        var meanMs = count == 0 ? 0 : (double) (oldRequests * oldMeanMs + newRequests * newMeanMs) / count;
        var before = new Latency.Timer(oldRequests, oldMeanMs);
        return Math.round(10 * Latency.meanMsBetween(before, new Latency.Timer(count, meanMs)));
    }
}
