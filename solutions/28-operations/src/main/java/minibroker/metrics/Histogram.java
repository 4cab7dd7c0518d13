package minibroker.metrics;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Counts durations in buckets, so that percentiles need a fixed amount of memory. All attributes are in milliseconds.
 *
 * <pre>
 *   microseconds   0 1 2 … 31 | 32 34 … 62 | 64 68 … 124 | 128 136 … 248 | …        16 buckets for each power of two
 * </pre>
 *
 * <p>A percentile is the upper end of its bucket, so it is at most 1/16 too high. It covers the current period of 30 seconds and
 * the one before it; {@code Count}, {@code Mean} and {@code Max} cover the time since the start. Kafka keeps a random sample that
 * favours the last five minutes, and rounds each duration to whole milliseconds. Loop thread only.
 */
final class Histogram {
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int PRECISION_BITS = 4;
    private static final long LONGEST_MICROS = Integer.MAX_VALUE;                      // 35 minutes
    private static final int BUCKETS = bucketOf(LONGEST_MICROS) + 1;

    private long[] current = new long[BUCKETS];
    private long[] previous = new long[BUCKETS];
    private long periodEndNanos;
    private long count;
    private long sumMicros;
    private long maxMicros;

    Histogram(long nowNanos) {
        periodEndNanos = nowNanos + PERIOD_NANOS;
    }

    void record(long durationNanos, long nowNanos) {
        var micros = Math.min(durationNanos / 1_000, LONGEST_MICROS);
        advanceTo(nowNanos);
        current[bucketOf(micros)]++;
        count++;
        sumMicros += micros;
        maxMicros = Math.max(maxMicros, micros);
    }

    Map<String, Number> attributes(long nowNanos) {
        advanceTo(nowNanos);
        var attributes = new LinkedHashMap<String, Number>();
        attributes.put("Count", count);
        attributes.put("Mean", count == 0 ? 0.0 : sumMicros / 1e3 / count);
        attributes.put("Max", maxMicros / 1e3);
        attributes.put("50thPercentile", percentileMs(500));
        attributes.put("95thPercentile", percentileMs(950));
        attributes.put("99thPercentile", percentileMs(990));
        attributes.put("999thPercentile", percentileMs(999));
        return attributes;
    }

    private void advanceTo(long nowNanos) {
        var overdueNanos = nowNanos - periodEndNanos;
        if (overdueNanos >= 0) {
            previous = overdueNanos < PERIOD_NANOS ? current : new long[BUCKETS];
            current = new long[BUCKETS];
            periodEndNanos = nowNanos - overdueNanos % PERIOD_NANOS + PERIOD_NANOS;
        }
    }

    /** Returns 0 if nothing was recorded in the two periods. */
    private double percentileMs(int perThousand) {
        var recent = Arrays.stream(current).sum() + Arrays.stream(previous).sum();
        var missing = (recent * perThousand + 999) / 1_000;
        var bucket = 0;
        while (missing > current[bucket] + previous[bucket]) {
            missing -= current[bucket] + previous[bucket];
            bucket++;
        }
        return Math.min(largestMicrosIn(bucket), maxMicros) / 1e3;
    }

    /** Keeps the five highest bits of the number. How many others were dropped selects the group of 16 buckets. */
    private static int bucketOf(long micros) {
        var dropped = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(micros) - (PRECISION_BITS + 1));
        return (dropped << PRECISION_BITS) + (int) (micros >> dropped);
    }

    private static long largestMicrosIn(int bucket) {
        var dropped = Math.max(0, (bucket >> PRECISION_BITS) - 1);
        var highestBits = bucket - (dropped << PRECISION_BITS);
        return ((highestBits + 1L) << dropped) - 1;
    }
}
