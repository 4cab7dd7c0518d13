package minibroker.metrics;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import minibroker.runtime.Clock;

/**
 * All metrics of one broker. A name is the complete name in JMX, so that you can search for it here and in Kafka's manual:
 *
 * <pre>
 *   metrics.gauge("kafka.server:type=ReplicaManager,name=PartitionCount", () -&gt; partitions.all().size());
 * </pre>
 *
 * <p>Keep the keys of a name in Kafka's order, because exporters match them with regular expressions. Loop thread only. Kafka:
 * {@code KafkaMetricsGroup}.
 */
public final class Metrics {
    private final Clock clock;
    private final List<Consumer<Copy>> sources = new ArrayList<>();
    private boolean hasReader;

    /** The values of all metrics at one moment, while they are being collected. */
    public static final class Copy {
        private final Map<String, Map<String, Number>> values = new LinkedHashMap<>();
        private final long nowNanos;

        private Copy(long nowNanos) {
            this.nowNanos = nowNanos;
        }

        public void gauge(String name, Number value) {
            attribute(name, "Value", value);
        }

        /** Adds an attribute to a name. Kafka's newer metrics have their own names there, in place of {@code Value}. */
        public void attribute(String name, String attribute, Number value) {
            values.merge(name, Map.of(attribute, value), (earlier, added) -> {
                var all = new LinkedHashMap<>(earlier);
                all.putAll(added);
                return Collections.unmodifiableMap(all);
            });
        }

        public void meter(String name, Meter meter) {
            values.put(name, Collections.unmodifiableMap(meter.attributes(nowNanos)));
        }

        void histogram(String name, Histogram histogram) {
            values.put(name, Collections.unmodifiableMap(histogram.attributes(nowNanos)));
        }
    }

    /** A value that is a word, such as {@code leader}. JMX shows its text. As a number it is 1, as in Prometheus. */
    public static final class State extends Number {
        private static final long serialVersionUID = 1;

        private final String text;

        State(String text) {
            this.text = text;
        }

        @Override
        public int intValue() {
            return 1;
        }

        @Override
        public long longValue() {
            return 1;
        }

        @Override
        public float floatValue() {
            return 1;
        }

        @Override
        public double doubleValue() {
            return 1;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    public Metrics(Clock clock) {
        this.clock = clock;
    }

    /** Adds a metric whose {@code value} is computed for each copy, on the loop's thread. */
    public void gauge(String name, Supplier<Number> value) {
        add(copy -> copy.gauge(name, value.get()));
    }

    /** Adds a metric that counts events, and returns it. */
    public Meter meter(String name) {
        var meter = new Meter(clock.nanos());
        add(copy -> copy.meter(name, meter));
        return meter;
    }

    /** Adds metrics that come and go, for example with the partitions. {@code source} is called for each copy. */
    public void add(Consumer<Copy> source) {
        sources.add(source);
    }

    /** Starts the measurements that cost time for each request. Otherwise, they start with the first {@link #copy}. */
    public void expectReader() {
        hasReader = true;
    }

    boolean hasReader() {
        return hasReader;
    }

    /** Returns the attributes of each metric, by its name. The result is immutable, so it may be passed to any thread. */
    public Map<String, Map<String, Number>> copy() {
        expectReader();
        var copy = new Copy(clock.nanos());
        sources.forEach(source -> source.accept(copy));
        return Collections.unmodifiableMap(copy.values);
    }
}
