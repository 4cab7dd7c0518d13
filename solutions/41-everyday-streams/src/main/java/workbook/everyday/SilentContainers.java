package workbook.everyday;

import java.time.Instant;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/** Reports each container whose readings have stopped arriving. */
final class SilentContainers {
    // lesson-member::step3[]
    private static final String STORE = "last-seen";
    // end::step3

    private SilentContainers() {}

    /**
     * Adds the steps that write to {@link Watchdog#ALARMS}: {@link Watchdog#silentSince} once for each silence, with the largest
     * time among the container's readings, and {@link Watchdog#BACK} when the next reading arrives, however old that is.
     * A container that has been forgotten is like a new one.
     *
     * @param builder  for adding a store
     * @param readings the key is the container, as in the output
     */
    static void addTo(StreamsBuilder builder, KStream<String, Reading> readings, Timeouts timeouts) {
        // lesson::step3[todo="add a store, and a processor with a timer"]
        builder.addStateStore(Stores.keyValueStoreBuilder(
                Stores.inMemoryKeyValueStore(STORE), Serdes.String(), JsonReadings.serde(LastSeen.class)));
        readings.process(() -> new Detector(timeouts), STORE).to(Watchdog.ALARMS);
        // end::step3
    }

    // lesson-member::step3[]
    /** The row of a container. {@code arrivedMs} is from our clock, and {@code measured} is from the ship's. */
    private record LastSeen(long arrivedMs, Instant measured, boolean reported) {}

    /** Watches the containers of one partition. */
    private static final class Detector extends ContextualProcessor<String, Reading, String, String> {
        private final Timeouts timeouts;
        private KeyValueStore<String, LastSeen> store;
        private long startedMs;

        Detector(Timeouts timeouts) {
            this.timeouts = timeouts;
        }

        @Override
        public void init(ProcessorContext<String, String> context) {
            super.init(context);
            store = context.getStateStore(STORE);
            startedMs = context.currentSystemTimeMs();
            context.schedule(timeouts.tick(), PunctuationType.WALL_CLOCK_TIME, this::scan);
        }

        // tag::process[]
        @Override
        public void process(Record<String, Reading> record) {
            var nowMs = context().currentSystemTimeMs();
            var last = store.get(record.key());
            if (last != null && last.reported()) {
                context().forward(new Record<>(record.key(), Watchdog.BACK, nowMs));
            }
            var time = record.value().time();
            var newest = last != null && last.measured().isAfter(time) ? last.measured() : time;
            store.put(record.key(), new LastSeen(nowMs, newest, false));
        }
        // end::process[]

        // tag::scan[]
        private void scan(long nowMs) {
            try (var rows = store.all()) {
                rows.forEachRemaining(row -> inspect(row.key, row.value, nowMs));
            }
        }

        // tag::inspect[]
        private void inspect(String container, LastSeen last, long nowMs) {
            var restored = last.arrivedMs() < startedMs;
            if (restored && nowMs - startedMs < timeouts.silence().toMillis()) {
                return;     // readings from our own downtime may still be waiting
            }
            var silentMs = nowMs - last.arrivedMs();
            if (!last.reported() && silentMs >= timeouts.silence().toMillis()) {
                var alarm = Watchdog.silentSince(last.measured());
                context().forward(new Record<>(container, alarm, nowMs));
                store.put(container, new LastSeen(last.arrivedMs(), last.measured(), true));
            }
            if (silentMs >= timeouts.ttl().toMillis()) {
                store.delete(container);
            }
        }
        // end::inspect[]
        // end::scan[]
    }
    // end::step3
}
