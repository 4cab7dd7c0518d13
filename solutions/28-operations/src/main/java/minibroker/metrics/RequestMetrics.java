package minibroker.metrics;

import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.Errors;

/**
 * The number, the errors and the durations of one kind of request. Its metrics appear with the first request.
 *
 * <pre>
 *   noticed by the loop     handler is called     handler returns     handler replies     last byte is sent
 *           ├─ RequestQueueTimeMs ─┼─ LocalTimeMs ─┼─── RemoteTimeMs ────┼─ ResponseSendTimeMs ─┤
 *           └──────────────────────────────── TotalTimeMs ──────────────────────────────────────┘
 * </pre>
 *
 * <p>The remote time is spent waiting for others: for followers with {@code acks=all}, or for new records in a fetch. It is 0 if
 * the handler replies before it returns. Loop thread only.
 */
final class RequestMetrics {
    private static final String PREFIX = "kafka.network:type=RequestMetrics,name=";

    /** The parts of a request's time, by Kafka's names. */
    enum Part {
        QUEUE("RequestQueueTimeMs"), LOCAL("LocalTimeMs"), REMOTE("RemoteTimeMs"), SEND("ResponseSendTimeMs"),
        TOTAL("TotalTimeMs");

        private final String metric;

        Part(String metric) {
            this.metric = metric;
        }
    }

    private final String request;
    private final Map<Short, Meter> byVersion = new TreeMap<>();
    private final Map<Errors, Meter> byError = new EnumMap<>(Errors.class);
    private final Map<Part, Histogram> times = new EnumMap<>(Part.class);

    /** @param request the name of the request, such as {@code Produce} */
    RequestMetrics(String request) {
        this.request = request;
    }

    void countRequest(short version, long nowNanos) {
        meter(byVersion, version, nowNanos).mark(1);
    }

    /** As in Kafka, each partition of a response counts, and {@code NONE} counts as well. */
    void countError(Errors error, int count, long nowNanos) {
        meter(byError, error, nowNanos).mark(count);
    }

    void record(Part part, long durationNanos, long nowNanos) {
        if (times.isEmpty()) {
            for (var each : Part.values()) {
                times.put(each, new Histogram(nowNanos));
            }
        }
        times.get(part).record(durationNanos, nowNanos);
    }

    void addTo(Metrics.Copy copy) {
        byVersion.forEach((version, meter) -> copy.meter(name("RequestsPerSec") + ",version=" + version, meter));
        byError.forEach((error, meter) -> copy.meter(name("ErrorsPerSec") + ",error=" + error.name(), meter));
        times.forEach((part, histogram) -> copy.histogram(name(part.metric), histogram));
    }

    private String name(String metric) {
        return PREFIX + metric + ",request=" + request;
    }

    private static <K> Meter meter(Map<K, Meter> meters, K key, long nowNanos) {
        var meter = meters.get(key);
        if (meter == null) {
            meter = new Meter(nowNanos);
            meters.put(key, meter);
        }
        return meter;
    }
}
