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
import java.util.Map;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Average by the hour")
class AveragesCheck {
    private static final String TEN = " 2026-01-01T10:00:00Z";
    private static final String ELEVEN = " 2026-01-01T11:00:00Z";
    private static final String ONE = " 2026-01-01T13:00:00Z";

    @Test
    @DisplayName("each container has its own average in each hour")
    @Must("average-hour")
    void averages() {
        averagesOf(10, "c-1 10:00 -18", "c-2 10:05 4.5", "c-1 10:20 -17", "c-1 10:59:59.999 -10", "c-1 11:00 -20")
            .toEndWith(Map.of("c-1" + TEN, -15.0, "c-2" + TEN, 4.5, "c-1" + ELEVEN, -20.0),
                "Before 11:00, c-1 measured -18, -17 and -10. The value is hour.average(). An Hour never changes, "
                    + "so your function must return the result of plus.");
    }

    @Test
    @DisplayName("a reading that is two hours late corrects its own hour, if the grace period is three hours")
    @Must("average-late")
    void acceptsLate() {
        averagesOf(180, "c-1 10:00 -18", "c-2 13:59 4", "c-1 10:40 -8")
            .toEndWith(Map.of("c-1" + TEN, -13.0, "c-2" + ONE, 4.0),
                "The reading of 10:40 arrived after one of 13:59. Its hour is open until 14:00. Do you use the parameter grace?");
    }

    @Test
    @DisplayName("a reading is ignored when the grace period of its hour is over")
    @Must("average-late")
    void ignoresTooLate() {
        averagesOf(10, "c-1 10:00 -18", "c-2 11:10 4", "c-1 10:40 -8")
            .toEndWith(Map.of("c-1" + TEN, -18.0, "c-2" + ELEVEN, 4.0),
                "Here the grace period is 10 minutes, so the reading of 11:10 closed the hour. Do you use the parameter grace?");
    }

    @Test
    @DisplayName("readings that arrive again are counted once")
    @Must("average-once")
    void ignoresRepeated() {
        averagesOf(10, "c-1 10:00 -18", "c-1 10:20 -8", "c-1 10:00 -18", "c-1 10:00 -18")
            .toEndWith(Map.of("c-1" + TEN, -13.0),
                "The reading of 10:00 arrived again, after that of 10:20. Compare its time with all times of the hour.");
    }

    @Test
    @DisplayName("only the store decides whether a reading was counted before")
    @Must("average-once")
    void keepsStateInStore() {
        var program = topology(10);
        averagesOf(program, "c-1 10:00 -18");
        averagesOf(program, "c-1 10:20 -8", "c-1 10:00 -18").toEndWith(Map.of("c-1" + TEN, -13.0),
            "The program started again with an empty store, so the reading of 10:00 must count again. Do you keep times in a "
                + "collection of your own? Only the store is restored after a failure, so use hour.times().");
    }

    @Test
    @DisplayName("an older reading that was not counted before is counted, also with the same temperature")
    @Must("average-once")
    void acceptsOutOfOrder() {
        averagesOf(10, "c-1 10:40 -18", "c-1 10:00 -18", "c-1 10:20 -9").toEndWith(Map.of("c-1" + TEN, -15.0),
            "The readings arrived in the order 10:40, 10:00, 10:20. They are out of order, but not repeated.");
    }

    @Test
    @DisplayName("the table is returned, and its store has the name hours")
    @Must("average-table")
    void returnsTable() {
        var table = HourlyAverages.addTo(ReadingsApplication.readings(new StreamsBuilder()), Duration.ZERO);
        expect("the result of addTo", table).toSatisfy(table != null, "a KTable", "Return the result of aggregate.");
        expect("the name of its store", table.queryableStoreName()).toBe(ReadingsApplication.HOURS,
            "Give aggregate a Materialized with this name. A store without a name can lose its state when the program changes.");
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

    private static StreamOutput averagesOf(int graceMinutes, String... readings) {
        return averagesOf(topology(graceMinutes), readings);
    }

    private static StreamOutput averagesOf(Topology program, String... readings) {
        try (var driver = new StreamDriver("fleet", program)) {
            return Voyage.send(driver, readings).texts(ReadingsApplication.AVERAGES)
                .ifNothing("Write each change of the table, without waiting for the end of the hour.")
                .ifWrongKey("A window is one hour long, and Hour.key(...) makes the key from the container and its window.");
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
