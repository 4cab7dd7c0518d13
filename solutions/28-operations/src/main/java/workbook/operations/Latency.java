package workbook.operations;

import java.util.List;

/** Turns measurements into figures that do not flatter the system. All times are in milliseconds. */
public final class Latency {
    /**
     * The way of one record from a producer to a consumer.
     *
     * @param dueMs      when the sensor had the reading
     * @param sentMs     when the program called {@code send}; later than {@code dueMs} if the call before it has blocked
     * @param receivedMs when {@code poll} returned it; null if it never did
     */
    public record Trip(double dueMs, double sentMs, Double receivedMs) {}

    /** The attributes {@code Count} and {@code Mean} of a broker's metric. Both cover the time since the broker's start. */
    public record Timer(long count, double meanMs) {}

    private Latency() {}

    /**
     * Returns the shortest time within which at least {@code percent} of the readings have reached the consumer, or
     * {@code Double.POSITIVE_INFINITY} if fewer have arrived.
     *
     * @param trips   at least one, in any order
     * @param percent from 1 to 100
     */
    public static double percentileMs(List<Trip> trips, int percent) {
        // lesson::step2[todo="how long did each reading take, and which of them is the answer?"]
        // tag::percentile[]
        var sorted = trips.stream()
                .mapToDouble(trip -> trip.receivedMs() == null ? Double.POSITIVE_INFINITY : trip.receivedMs() - trip.dueMs())
                .sorted().toArray();
        var needed = (int) Math.ceil(sorted.length * (double) percent / 100);
        return sorted[needed - 1];
        // end::percentile[]
        // end::step2
    }

    /** Returns the mean of the requests between two looks at a broker that has kept running, or 0 if there were none. */
    public static double meanMsBetween(Timer before, Timer after) {
        // lesson::step2[todo="means cannot be subtracted; what can?"]
        // tag::between[]
        var requests = after.count() - before.count();
        return requests == 0 ? 0 : (after.count() * after.meanMs() - before.count() * before.meanMs()) / requests;
        // end::between[]
        // end::step2
    }
}
