package workbook.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.ValueJoiner;
import org.apache.kafka.streams.kstream.Windowed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import wordcount.WordCountApplication;

/** The runs that join-kinds.svg and window-kinds.svg show. */
@DisplayName("In the pictures of chapter 23,")
class JoinsAndWindowsTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration HALF_AN_HOUR = Duration.ofMinutes(30);
    private static final ValueJoiner<Object, Object, String> BOTH = (temperature, cargo) -> temperature + " " + cargo;

    private final StreamsBuilder builder = new StreamsBuilder();
    @TempDir
    private Path folder;

    @Test
    @DisplayName("a stream and a table write a result only for a record of the stream")
    void streamAndTable() {
        assertThat(results(builder.stream("temperature").join(builder.table("cargo"), BOTH)))
            .containsExactly("-18 fish", "-9 meat");
    }

    @Test
    @DisplayName("two streams pair the records that are close in time")
    void twoStreams() {
        var tenMinutes = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMinutes(10));

        assertThat(results(builder.stream("temperature").join(builder.stream("cargo"), BOTH, tenMinutes)))
            .containsExactly("-18 fish", "-18 meat");
    }

    @Test
    @DisplayName("two tables write a result for a change on either side")
    void twoTables() {
        assertThat(results(builder.table("temperature").join(builder.table("cargo"), BOTH).toStream()))
            .containsExactly("-18 fish", "-18 meat", "-9 meat");
    }

    @Test
    @DisplayName("tumbling windows count each record once")
    void tumbling() {
        assertThat(counts(doors().windowedBy(TimeWindows.ofSizeWithNoGrace(HOUR)).count()))
            .containsExactly("10:00-11:00=1", "11:00-12:00=1", "12:00-13:00=1");
    }

    @Test
    @DisplayName("hopping windows count each record twice")
    void hopping() {
        assertThat(counts(doors().windowedBy(TimeWindows.ofSizeWithNoGrace(HOUR).advanceBy(HALF_AN_HOUR)).count()))
            .containsExactly("10:00-11:00=1", "10:30-11:30=2", "11:00-12:00=1", "11:30-12:30=1", "12:00-13:00=1");
    }

    @Test
    @DisplayName("sliding windows end at a record, or begin just after one")
    void sliding() {
        assertThat(counts(doors().windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(HOUR)).count()))
            .containsExactly("09:50-10:50=1", "10:10-11:10=2", "10:50:00.001-11:50:00.001=1", "11:20-12:20=1");
    }

    @Test
    @DisplayName("a session ends with the last record before a pause")
    void session() {
        assertThat(counts(doors().windowedBy(SessionWindows.ofInactivityGapWithNoGrace(HALF_AN_HOUR)).count()))
            .containsExactly("10:50-11:10=2", "12:20-12:20=1");
    }

    private List<String> results(KStream<Object, String> joined) {
        var results = new ArrayList<String>();
        joined.foreach((container, result) -> results.add(result));
        run(new Input("cargo", "10:00", "fish"), new Input("temperature", "10:05", "-18"),
            new Input("cargo", "10:10", "meat"), new Input("temperature", "10:30", "-9"));
        return results;
    }

    private KGroupedStream<Object, Object> doors() {
        return builder.stream("doors").groupByKey();
    }

    /** Returns the last count of each window. A null count removes a session that has grown into a longer one. */
    private List<String> counts(KTable<Windowed<Object>, Long> table) {
        var counts = new TreeMap<String, Long>();
        table.toStream((key, count) -> time(key.window().startTime()) + "-" + time(key.window().endTime()))
            .foreach((window, count) -> counts.compute(window, (same, old) -> count));
        run(new Input("doors", "10:50", "open"), new Input("doors", "11:10", "open"), new Input("doors", "12:20", "open"));
        return counts.entrySet().stream().map(Object::toString).toList();
    }

    private void run(Input... inputs) {
        try (var driver = new TopologyTestDriver(builder.build(), WordCountApplication.settings("unused:9092", folder))) {
            for (var input : inputs) {
                driver.createInputTopic(input.topic(), new StringSerializer(), new StringSerializer())
                    .pipeInput("c-1", input.value(), Instant.parse("2026-01-01T" + input.time() + ":00Z"));
            }
        }
    }

    private static LocalTime time(Instant instant) {
        return LocalTime.ofInstant(instant, ZoneOffset.UTC);
    }

    private record Input(String topic, String time, String value) {}
}
