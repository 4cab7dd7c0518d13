package minibroker.metrics;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Counts events, and computes their rate.
 *
 * <p>{@code OneMinuteRate} is a moving average in which an event loses 63 % of its weight each minute. It is updated when it is
 * read, so counting needs no clock and no timer. Kafka updates it every five seconds. Loop thread only.
 */
public final class Meter {
    private static final double MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final long beganNanos;
    private final long unitNanos;
    private long count;
    private long lastReadNanos;
    private long countAtLastRead;
    private double recentRate;

    /** Creates a meter whose rates are per second. */
    Meter(long nowNanos) {
        this(nowNanos, TimeUnit.SECONDS);
    }

    Meter(long nowNanos, TimeUnit rateUnit) {
        this.beganNanos = nowNanos;
        this.lastReadNanos = nowNanos;
        this.unitNanos = rateUnit.toNanos(1);
    }

    public void mark(long events) {
        count += events;
    }

    long count() {
        return count;
    }

    double oneMinuteRate(long nowNanos) {
        var nanos = nowNanos - lastReadNanos;
        if (nanos > 0) {
            var weight = lastReadNanos == beganNanos ? 1 : 1 - Math.exp(-nanos / MINUTE_NANOS);
            recentRate += weight * (rate(count - countAtLastRead, nanos) - recentRate);
            lastReadNanos = nowNanos;
            countAtLastRead = count;
        }
        return recentRate;
    }

    Map<String, Number> attributes(long nowNanos) {
        var attributes = new LinkedHashMap<String, Number>();
        attributes.put("Count", count);
        attributes.put("MeanRate", rate(count, nowNanos - beganNanos));
        attributes.put("OneMinuteRate", oneMinuteRate(nowNanos));
        return attributes;
    }

    private double rate(long events, long nanos) {
        return nanos == 0 ? 0 : (double) events * unitNanos / nanos;
    }
}
