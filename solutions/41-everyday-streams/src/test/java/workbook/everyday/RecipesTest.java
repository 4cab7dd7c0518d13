package workbook.everyday;

import static brokerfromscratch.testkit.streams.WatchdogDriver.at;
import static brokerfromscratch.testkit.streams.WatchdogDriver.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.testkit.streams.StreamDriver;
import brokerfromscratch.testkit.streams.WatchdogDriver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Branched;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.TableJoined;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.WindowStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The recipes of chapter 41")
class RecipesTest {
    private final StreamsBuilder builder = new StreamsBuilder();
    private final KStream<String, Reading> readings = builder.stream(Watchdog.READINGS, JsonReadings.consumed());
    private final List<Long> pausesMs = new ArrayList<>();
    private int failuresLeft;

    // tag::processor[]
    static class Counter extends ContextualProcessor<String, Reading, String, String> {
        private KeyValueStore<String, Long> store;

        // tag::processor-body[]
        @Override
        public void init(ProcessorContext<String, String> context) {
            super.init(context);
            store = context.getStateStore("counts");
            context.schedule(Duration.ofHours(1), PunctuationType.STREAM_TIME, nowMs -> {
                try (var rows = store.all()) {
                    rows.forEachRemaining(row ->
                            context.forward(new Record<>(row.key, row.value + " so far", nowMs)));
                }
            });
        }

        @Override
        public void process(Record<String, Reading> record) {
            var count = store.get(record.key());
            store.put(record.key(), count == null ? 1 : count + 1);
        }
        // end::processor-body[]
    }
    // end::processor[]

    @Test
    @DisplayName("a timer on stream time runs after the first record, and then when a record begins a new hour")
    void punctuates() {
        // tag::connect[]
        builder.addStateStore(Stores.keyValueStoreBuilder(
                Stores.inMemoryKeyValueStore("counts"), Serdes.String(), Serdes.Long()));
        readings.process(Counter::new, "counts").to("hourly-counts");
        // end::connect[]
        try (var driver = new StreamDriver("recipes", builder.build())) {
            Stream.of("10:00", "10:40", "11:00", "11:20")
                    .forEach(time -> driver.send(Watchdog.READINGS, "c-1", json("c-1", time, -18), at(time)));

            assertThat(driver.texts("hourly-counts").lines()).containsExactly("c-1 = 1 so far", "c-1 = 3 so far");
        }
    }

    @Test
    @DisplayName("a call that fails twice is retried, and its record has one result")
    void retries() {
        failuresLeft = 2;
        addCall();
        try (var driver = new StreamDriver("recipes", builder.build())) {
            send(driver, "c-1", "10:00", -18);

            assertThat(driver.texts("owners").lines()).containsExactly("ship-1 = owner of c-1");
            assertThat(pausesMs).containsExactly(100L, 200L);
        }
    }

    @Test
    @DisplayName("a call that keeps failing stops the program after four attempts")
    void givesUp() {
        failuresLeft = 4;
        addCall();
        try (var driver = new WatchdogDriver(builder.build(), dir -> Watchdog.settings("no-broker:9092", dir), at("10:00"))) {
            assertThatThrownBy(() -> driver.send("ship-1", json("c-1", "10:00", -18))).hasRootCauseMessage("timeout");
            assertThat(pausesMs).containsExactly(100L, 200L, 400L);
        }
    }

    private void addCall() {
        // tag::retry[]
        readings.mapValues(reading -> {
            for (int attempt = 1; ; attempt++) {
                try {
                    return fetchOwner(reading.container());
                } catch (IOException e) {
                    if (attempt == 4) {
                        throw new UncheckedIOException(e);
                    }
                    sleepMs(50L << attempt);        // 100, 200, 400
                }
            }
        }).to("owners");
        // end::retry[]
    }

    private String fetchOwner(String container) throws IOException {
        if (failuresLeft-- > 0) {
            throw new IOException("timeout");
        }
        return "owner of " + container;
    }

    private void sleepMs(long ms) {
        pausesMs.add(ms);
    }

    @Test
    @DisplayName("a repeated reading is dropped, until stream time is a day past it")
    void deduplicates() {
        // tag::deduplicate[]
        var ttl = Duration.ofDays(1);
        builder.addStateStore(Stores.windowStoreBuilder(
                Stores.inMemoryWindowStore("seen", ttl, ttl, false),
                Serdes.String(), Serdes.Boolean()));

        var unique = readings.processValues(
                () -> new ContextualFixedKeyProcessor<String, Reading, Reading>() {
                    @Override
                    public void process(FixedKeyRecord<String, Reading> record) {
                        WindowStore<String, Boolean> seen = context().getStateStore("seen");
                        var container = record.value().container();
                        if (seen.fetch(container, record.timestamp()) == null) {
                            seen.put(container, true, record.timestamp());
                            context().forward(record);
                        }
                    }
                }, "seen");
        // end::deduplicate[]
        JsonReadings.byContainer(unique).mapValues(reading -> reading.celsius().toString()).to("unique");
        try (var driver = new StreamDriver("recipes", builder.build())) {
            send(driver, "c-1", "10:20", 1);
            send(driver, "c-1", "10:00", 2);
            send(driver, "c-2", "10:20", 3);
            send(driver, "c-1", "10:20", 1);
            assertThat(driver.texts("unique").lines()).containsExactly("c-1 = 1.0", "c-1 = 2.0", "c-2 = 3.0");

            driver.send(Watchdog.READINGS, "ship-1", json("c-2", "11:00", 4).replace("01-01", "01-02"), at("11:00"));
            send(driver, "c-1", "10:20", 1);
            assertThat(driver.texts("unique").lines()).endsWith("c-2 = 4.0", "c-1 = 1.0");
        }
    }

    record Booking(String cargo, String customer) {}

    @Test
    @DisplayName("a foreign-key join updates all containers of a customer, and deletes the result with its row")
    void joinsByForeignKey() {
        // tag::foreign-key[]
        KTable<String, Booking> bookings = builder.table("bookings",    // key: container
                Consumed.with(Serdes.String(), JsonReadings.serde(Booking.class)));
        KTable<String, String> phones = builder.table("phones");        // key: customer

        bookings.join(phones, Booking::customer,
                        (booking, phone) -> booking.cargo() + ", call " + phone,
                        TableJoined.as("contacts"))
                .toStream().to("contacts");                             // key: container
        // end::foreign-key[]
        try (var driver = new StreamDriver("recipes", builder.build())) {
            driver.send("bookings", "c-1", "{\"cargo\":\"fish\",\"customer\":\"k-7\"}", at("10:00"))
                    .send("phones", "k-7", "111", at("10:01"))
                    .send("bookings", "c-2", "{\"cargo\":\"milk\",\"customer\":\"k-7\"}", at("10:02"))
                    .send("phones", "k-7", "222", at("10:03"))
                    .send("bookings", "c-1", null, at("10:04"));

            assertThat(driver.texts("contacts").lines()).containsExactly("c-1 = fish, call 111", "c-2 = milk, call 111",
                    "c-1 = fish, call 222", "c-2 = milk, call 222", "c-1 = null");
            assertThat(driver.topics()).filteredOn(topic -> topic.endsWith("-topic")).hasSize(2);
        }
    }

    @Test
    @DisplayName("Grouped.with names the repartition topic, and gives it its serdes")
    void groups() {
        // tag::grouped[]
        readings.groupBy((ship, reading) -> reading.container(),
                        Grouped.with("per-container", Serdes.String(), JsonReadings.serde(Reading.class)))
                .count(Materialized.as("reading-counts"))
                .toStream().to("counts", Produced.with(Serdes.String(), Serdes.Long()));
        // end::grouped[]
        try (var driver = new StreamDriver("recipes", builder.build())) {
            Stream.of("c-1", "c-2", "c-1").forEach(container -> send(driver, container, "10:00", -18));

            assertThat(driver.longs("counts").lines()).containsExactly("c-1 = 1", "c-2 = 1", "c-1 = 2");
            assertThat(driver.topics()).contains("recipes-per-container-repartition");
        }
    }

    @Test
    @DisplayName("split sends each record to the first branch that fits")
    void splits() {
        // tag::split[]
        var asJson = Produced.with(Serdes.String(), JsonReadings.serde(Reading.class));
        readings.split()
                .branch((ship, reading) -> reading.celsius() > 0,
                        Branched.withConsumer(thawed -> thawed.to("thawed", asJson)))
                .branch((ship, reading) -> reading.celsius() > -15,
                        Branched.withConsumer(warm -> warm.to("warm", asJson)))
                .defaultBranch(Branched.withConsumer(cold -> cold.to("cold", asJson)));
        // end::split[]
        try (var driver = new StreamDriver("recipes", builder.build())) {
            var celsiusByTopic = Map.of("thawed", 4, "warm", -9, "cold", -18);
            celsiusByTopic.values().forEach(celsius -> send(driver, "c-1", "10:00", celsius));

            celsiusByTopic.forEach((topic, celsius) ->
                    assertThat(driver.texts(topic).lines()).containsExactly("ship-1 = " + json("c-1", "10:00", celsius)));
        }
    }

    private static void send(StreamDriver driver, String container, String time, double celsius) {
        driver.send(Watchdog.READINGS, "ship-1", json(container, time, celsius), at(time));
    }
}
