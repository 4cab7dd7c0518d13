package workbook.tables;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Review;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.streams.StreamDriver;
import brokerfromscratch.testkit.streams.StreamOutput;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Step 1: Average by the hour")
class AveragesCheck {
    private static final String TEN = " 2026-01-01T10:00:00Z";
    private static final String ELEVEN = " 2026-01-01T11:00:00Z";
    private static final String ONE = " 2026-01-01T13:00:00Z";

    @Test
    @DisplayName("each container has its own average in each hour")
    @Must("average-hour")
    void averages() {
        expectAverages(10, List.of("c-1 10:00 -18", "c-2 10:05 4.5", "c-1 10:20 -17", "c-1 10:30 -16", "c-1 10:59:59.999 -9",
            "c-1 11:00 -20"),
            Map.of("c-1" + TEN, -15.0, "c-2" + TEN, 4.5, "c-1" + ELEVEN, -20.0), "An hour contains its start, but not its end.");
    }

    @Test
    @DisplayName("the clock of the computer does not matter")
    @Must("average-hour")
    void usesEventTime() {
        try (var driver = new StreamDriver("fleet", topology(10)).storesMust("average-table")) {
            for (var time : List.of("1999-12-31T23:20:00Z", "2026-01-01T10:20:00Z", "2200-01-01T00:20:00Z")) {
                driver.send(ReadingsApplication.READINGS, "c-1", "-18", Instant.parse(time));
            }
            driver.texts(ReadingsApplication.AVERAGES).toHaveKeys(
                Set.of("c-1 1999-12-31T23:00:00Z", "c-1" + TEN, "c-1 2200-01-01T00:00:00Z"),
                "c-1 sends one reading in each of these hours, the oldest one first. Only their timestamps decide.");
        }
    }

    @Test
    @DisplayName("an older reading that was not counted before is counted, even with the same temperature")
    @Must("average-once")
    void acceptsOutOfOrder() {
        averagesOf(topology(10), "c-1 10:40 -18", "c-1 10:00 -18", "c-1 10:20 -6")
            .ifGot(Map.of("c-1" + TEN, -18.0), "a reading that is older than the last one is taken for a repeated one.")
            .toEndWith(Map.of("c-1" + TEN, -14.0),
                "c-1 sends -18 of 10:40, -18 of 10:00, and -6 of 10:20. They are out of order, but not repeated.");
    }

    @Test
    @DisplayName("a late reading corrects its own hour during the grace period")
    @Must("average-late")
    void acceptsLate() {
        expectAverages(180, List.of("c-1 10:00 -18", "c-2 13:59 4", "c-1 10:40 -8"),
            Map.of("c-1" + TEN, -13.0, "c-2" + ONE, 4.0), "The hour of 10:00 is open until 14:00.");
        expectAverages(3_001, List.of("c-1 10:00 -18", "c-2 61:00:59.999 4", "c-1 10:40 -8"),
            Map.of("c-1" + TEN, -13.0, "c-2 2026-01-03T13:00:00Z", 4.0), "61:00 is 13:00 two days later, and the hour of 10:00 "
                + "is open until 61:01.");
    }

    @Test
    @DisplayName("a reading is ignored when the grace period of its hour is over")
    @Must("average-late")
    void ignoresTooLate() {
        expectAverages(10, List.of("c-1 10:00 -18", "c-2 11:10 4", "c-1 10:40 -8"),
            Map.of("c-1" + TEN, -18.0, "c-2" + ELEVEN, 4.0), "The reading of 11:10 closes the hour of 10:00.");
    }

    @Test
    @DisplayName("readings that arrive again are counted once")
    @Must("average-once")
    void ignoresRepeated() {
        averagesOf(topology(10), "c-1 10:00 -18", "c-1 10:20 -8", "c-1 10:00 -18", "c-1 10:00 -18")
            .ifGot(Map.of("c-1" + TEN, -15.5), "all four are counted. Hour.plus does not test whether a reading is repeated.")
            .ifGot(Map.of("c-1" + TEN, -14.7), "a reading is compared only with the last one, and not with all of its hour.")
            .toEndWith(Map.of("c-1" + TEN, -13.0), "c-1 sends -18 of 10:00, -8 of 10:20, and then twice more the first one.");
        expectAverages(10, List.of("c-1 10:00 -18", "c-1 10:00 -2", "c-2 10:00 -18", "c-2 10:00:00.001 -8"),
            Map.of("c-1" + TEN, -18.0, "c-2" + TEN, -13.0), "Two readings are the same if and only if container and time are.");
    }

    @Test
    @DisplayName("an hour can have many readings, and the first one is still recognised")
    @Must("average-once")
    void hasManyReadings() {
        var later = IntStream.rangeClosed(1, 59).mapToObj(minute -> "c-1 10:" + minute / 10 + minute % 10 + " 0");
        averagesOf(topology(10), Stream.of(Stream.of("c-1 10:00 60"), later, Stream.of("c-1 10:00 60")).flatMap(part -> part)
            .toArray(String[]::new)).toEndWith(Map.of("c-1" + TEN, 1.0),
                "c-1 measures 60 degrees at 10:00, and 0 in each of the other 59 minutes. Then the first reading arrives again.");
    }

    @Test
    @DisplayName("only the store decides whether a reading was counted before")
    @Must("average-once")
    void keepsStateInStore() {
        var program = topology(10);
        averagesOf(program, "c-1 10:20 -8", "c-1 10:00 -18")
            .toEndWith(Map.of("c-1" + TEN, -13.0), "c-1 sends -8 of 10:20, and then -18 of 10:00.");
        averagesOf(program, "c-1 10:40 -4", "c-1 10:00 -18")
            .ifGot(Map.of("c-1" + TEN, -4.0), "you keep times in a collection of your own. Only the store is restored.")
            .toEndWith(Map.of("c-1" + TEN, -11.0), "After -8 at 10:20 and -18 at 10:00, the program has started again with an "
                + "empty store. Then -4 at 10:40 and -18 at 10:00 arrive, and both are new for this store.");
    }

    @Test
    @DisplayName("the table is returned, and its store has the name hours")
    @Must("average-table")
    void returnsTable() {
        var table = HourlyAverages.addTo(ReadingsApplication.readings(new StreamsBuilder()), Duration.ZERO);
        expect("the result of addTo", table).toSatisfy(table != null, "a KTable", "Step 2 continues with this table.");
        expect("the name of its store", table.queryableStoreName()).toBe(ReadingsApplication.HOURS,
            "A Materialized gives a store its name. Without one, the store can lose its state when the program changes.");
    }

    @Test
    @DisplayName("the table can be restored, because its store has a changelog")
    @Must("average-table")
    void hasChangelog() {
        StreamDriver.expectChangelogs(topology(10));
    }

    @Test
    @DisplayName("the readings do not go through a repartition topic")
    @Review
    void keepsKey() {
        expect("parts of the topology", topology(0).describe().subtopologies().size()).toBe(1,
            "The container is the key already, so groupByKey is enough. groupBy sends each reading through the broker again.");
    }

    private static void expectAverages(int graceMinutes, List<String> readings, Map<String, Double> expected, String why) {
        averagesOf(topology(graceMinutes), readings.toArray(String[]::new)).toEndWith(expected, "The grace period is "
            + graceMinutes + " minutes. The readings arrive in this order: " + String.join(", ", readings) + ". " + why);
    }

    private static StreamOutput averagesOf(Topology program, String... readings) {
        try (var driver = new StreamDriver("fleet", program).storesMust("average-table")) {
            return Voyage.send(driver, readings).texts(ReadingsApplication.AVERAGES);
        }
    }

    static Topology topology(int graceMinutes) {
        var builder = new StreamsBuilder();
        HourlyAverages.addTo(ReadingsApplication.readings(builder), Duration.ofMinutes(graceMinutes));
        return builder.build();
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(AveragesCalls.class, 2);
    }
}
