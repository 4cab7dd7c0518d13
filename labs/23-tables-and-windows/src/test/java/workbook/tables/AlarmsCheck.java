package workbook.tables;

import static brokerfromscratch.testkit.check.Expect.expect;
import static brokerfromscratch.testkit.shell.ReadingCommands.at;

import brokerfromscratch.testkit.check.CheckFailure;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.streams.StreamDriver;
import brokerfromscratch.testkit.streams.StreamOutput;
import java.util.List;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Look up the limit")
class AlarmsCheck {
    private final StreamDriver driver = new StreamDriver("fleet", topology());

    @AfterEach
    void close() {
        driver.close();
    }

    @Test
    @DisplayName("a reading above the newest limit of its container causes an alarm")
    @Must("alarm-warm")
    void alarms() {
        row("c-1", "frozen fish -15");
        row("c-2", "bananas 14");
        Voyage.send(driver, "c-1 10:00 -9", "c-2 10:00 14.5");
        row("c-2", "milk 4");
        alarmsAfter("c-2 10:20 13").toBe(List.of("c-1 = -9.0 is too warm for frozen fish", "c-2 = 14.5 is too warm for bananas",
            "c-2 = 13.0 is too warm for milk"), "Each of these readings causes one alarm. A change of the table causes none.");
    }

    @Test
    @DisplayName("a reading at the limit or below it causes no record")
    @Must("alarm-quiet")
    void isQuiet() {
        row("c-1", "fish -15");
        row("c-2", "bananas 14");
        var alarms = alarmsAfter("c-1 10:00 -18", "c-2 10:00 13", "c-1 10:20 -15");
        alarms.toBe(List.of(), alarms.lines().toString().contains("too warm")
            ? "The limits are -15 for c-1 and 14 for c-2. The limit itself is allowed."
            : "A join passes on each result of your function, even null. Remove these records with filter.");
    }

    @Test
    @DisplayName("a reading of an unknown or deleted container causes an alarm")
    @Must("alarm-unknown")
    void alarmsIfUnknown() {
        row("c-1", "fish -15");
        row("c-1", null);
        try {
            alarmsAfter("c-1 10:00 -18", "c-9 10:00 -18")
                .ifNothing("join drops a reading that has no row in the table. leftJoin keeps it.")
                .toBe(List.of("c-1 = no limit is known", "c-9 = no limit is known"), "The value of this alarm is NO_LIMIT.");
        } catch (NullPointerException e) {
            throw new CheckFailure("a reading without a row", "an alarm", "NullPointerException",
                "If the table has no row, leftJoin calls your function with null as the container.");
        }
    }

    @Test
    @DisplayName("only the table decides which limit a container has")
    @Must("alarm-warm")
    void keepsStateInTable() {
        var program = topology();
        try (var first = new StreamDriver("fleet", program)) {
            first.send(ReadingsApplication.CONTAINERS, "c-1", "fish -15", at("10:00"));
        }
        try (var second = new StreamDriver("fleet", program)) {
            var alarms = Voyage.send(second, "c-1 10:00 -9").texts(ReadingsApplication.ALARMS).lines();
            expect("the alarms for fish at -9, after the program has started again with an empty table", alarms)
                .toSatisfy(!alarms.toString().contains("too warm"), "none about fish", CheckFailure.FITS + "you keep the limits "
                    + "in a collection of your own. Kafka Streams restores only its stores, and gives you no row again that it "
                    + "has restored. So after a real start, your collection is empty. Use a join.");
        }
    }

    private void row(String container, String row) {
        driver.send(ReadingsApplication.CONTAINERS, container, row, at("10:00"));
    }

    private StreamOutput alarmsAfter(String... readings) {
        return Voyage.send(driver, readings).texts(ReadingsApplication.ALARMS)
            .ifNothing("Too warm means a greater number: -9 is greater than -15.").ifWrongKey("The key remains the container.");
    }

    static Topology topology() {
        var builder = new StreamsBuilder();
        Alarms.addTo(ReadingsApplication.readings(builder), ReadingsApplication.containers(builder));
        return builder.build();
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(AlarmsCalls.class, 3);
    }
}
