package brokerfromscratch.testkit.shell;

import static brokerfromscratch.testkit.shell.ShellCommands.cluster;
import static brokerfromscratch.testkit.shell.ShellCommands.produce;
import static brokerfromscratch.testkit.shell.ShellCommands.records;
import static brokerfromscratch.testkit.shell.ShellCommands.topic;
import static brokerfromscratch.testkit.shell.StreamsCommands.stores;
import static brokerfromscratch.testkit.shell.StreamsCommands.streams;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
@DisplayName("streams(...) runs a topology")
class TopologiesTest {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final StreamsBuilder builder = new StreamsBuilder();

    @BeforeEach
    void start() {
        ShellCommands.printTo(new PrintStream(said, true, StandardCharsets.UTF_8));
        cluster(1, "group.initial.rebalance.delay.ms=0", "offsets.topic.num.partitions=1");
    }

    @AfterEach
    void close() {
        ShellCommands.close();
        ShellCommands.printTo(System.out);
    }

    @Test
    @DisplayName("that has only a global table")
    void globalTable() throws Exception {
        builder.globalTable("ports", Materialized.as("names"));

        var app = streams(builder);
        produce("ports", "HAM", "Hamburg");
        stores(app);

        assertThat(text()).contains("HAM = Hamburg").doesNotContain("stopped waiting");
    }

    @Test
    @DisplayName("that reads its own output, and joins it with a topic of two partitions")
    void ownOutput() throws Exception {
        topic("ports", 2);
        builder.stream("raw").repartition().to("arrivals");
        builder.stream("arrivals").leftJoin(builder.table("ports"), (ship, port) -> ship + " in " + port)
            .toTable(Materialized.as("latest"));

        var app = streams(builder);
        produce("ports", "HAM", "Hamburg");
        produce("raw", "HAM", "Aurora");
        stores(app);

        assertThat(text()).contains("topic arrivals has 2 partitions", "HAM = Aurora in Hamburg").doesNotContain("repartition");
    }

    @Test
    @DisplayName("whose pattern matches a topic that is created later")
    void pattern() throws Exception {
        builder.stream(Pattern.compile("ship-.*")).groupByKey().count(Materialized.as("counts"));

        var app = streams(builder);
        produce("ship-1", "c7", "-18");
        stores(app);

        assertThat(text()).contains("no topic matches ship-.* yet", "c7 = 1").doesNotContain("stopped waiting");
    }

    @Test
    @DisplayName("that reports each closed window, however quickly the records arrive")
    void closedWindows() throws Exception {
        var length = Duration.ofSeconds(10);
        var alarms = builder.stream("alarms");
        alarms.leftJoin(builder.stream("doors"), (alarm, door) -> "no door", JoinWindows.ofTimeDifferenceWithNoGrace(length))
            .to("unexplained");
        alarms.groupByKey().windowedBy(TimeWindows.ofSizeWithNoGrace(length)).emitStrategy(EmitStrategy.onWindowClose())
            .count().toStream((window, count) -> window.key()).mapValues(count -> count.toString()).to("counts");
        alarms.groupByKey().windowedBy(SessionWindows.ofInactivityGapWithNoGrace(length))
            .emitStrategy(EmitStrategy.onWindowClose())
            .count().toStream((window, count) -> window.key()).mapValues(count -> count.toString()).to("sessions");
        for (int minute = 1; minute <= 4; minute++) {
            produce("alarms", "c" + minute, "too warm", minute * 60_000L);
        }

        streams(builder);

        assertThat(records("unexplained")).as(this::text).extracting(ConsumerRecord::key).containsExactly("c1", "c2", "c3");
        assertThat(records("counts")).as(this::text).extracting(ConsumerRecord::key).containsExactly("c1", "c2", "c3");
        assertThat(records("sessions")).as(this::text).extracting(ConsumerRecord::key).containsExactly("c1", "c2", "c3");
    }

    @Test
    @DisplayName("as a second application with an unused id and state of its own, while the first one runs")
    void anotherId() throws Exception {
        countWords(builder);
        var first = streams(builder, "application.id=app-2");           // the default id of the second call
        produce("in", "to");

        var second = streams(builder.build());
        produce("in", "to");

        assertEachCounts("to = 2", first, second);
        assertThat(records("app-2-n-changelog")).hasSize(2);
        assertThat(records("app-3-n-changelog")).hasSize(2);
    }

    @ParameterizedTest(name = "the used builder starts first: {0}")
    @ValueSource(booleans = {true, false})
    @DisplayName("on a new cluster, without the changelog of the application that now has its former id")
    void newCluster(boolean usedStartsFirst) throws Exception {
        var fresh = countWords(new StreamsBuilder());
        streams(countWords(builder), "application.id=" + (usedStartsFirst ? "app-2" : "app-1"));
        start();

        var first = streams(usedStartsFirst ? builder : fresh);
        produce("in", "to");
        var second = streams(usedStartsFirst ? fresh : builder);

        assertEachCounts("to = 1", first, second);
    }

    @Test
    @DisplayName("whose left join another application is running, and warns that they share its stream time")
    void sharedStreamTime() throws Exception {
        streams(joinDoors(builder));

        streams(builder, "application.id=v2");
        produceAlarmAndDoor();

        assertThat(text()).containsSubsequence("warning: v2 shares", "with app-1", "unmatched", "null", "new StreamsBuilder");
        assertThat(records("out")).extracting(ConsumerRecord::value).containsExactly("door open", "door open");
    }

    @ParameterizedTest(name = "with a new builder: {0}")
    @ValueSource(booleans = {true, false})
    @DisplayName("with a left join again, without a warning, if the builder is new or the first application is closed")
    void ownStreamTime(boolean isNew) throws Exception {
        var first = streams(joinDoors(builder));
        produceAlarmAndDoor();
        produce("doors", "c2", "open", 60_000L);
        if (!isNew) {
            first.close();
        }

        streams(isNew ? joinDoors(new StreamsBuilder()) : builder);

        assertThat(text()).doesNotContain("warning:");
        assertThat(records("out")).extracting(ConsumerRecord::value).containsExactly("door open", "door open");
    }

    @Test
    @DisplayName("with a left join as a second instance of one application, without a warning")
    void secondInstance() {
        streams(joinDoors(builder));

        streams(builder, "application.id=app-1");

        assertThat(text()).doesNotContain("warning:");
    }

    @Test
    @DisplayName("whose left join was added after the first application started, without a warning")
    void addedJoin() throws Exception {
        streams(countWords(builder));

        streams(joinDoors(builder));
        produceAlarmAndDoor();
        produce("alarms", "c2", "too warm", 3_000L);
        produce("doors", "c3", "open", 60_000L);

        assertThat(text()).doesNotContain("warning:");
        assertThat(records("out")).extracting(ConsumerRecord::value).containsExactly("door open", "door null");
    }

    @Test
    @DisplayName("without the stores that are added to its builder later")
    void addedStores() throws Exception {
        var first = streams(countWords(builder));
        produce("in", "to");

        joinDoors(builder).build();

        assertEachCounts("to = 1", first);
    }

    private static StreamsBuilder joinDoors(StreamsBuilder builder) {
        var window = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(10));
        builder.stream("alarms").leftJoin(builder.stream("doors"), (alarm, door) -> "door " + door, window).to("out");
        return builder;
    }

    private static void produceAlarmAndDoor() throws Exception {
        produce("alarms", "c1", "too warm", 1_000L);
        produce("doors", "c1", "open", 2_000L);
    }

    private static StreamsBuilder countWords(StreamsBuilder builder) {
        builder.stream("in").groupBy((key, word) -> word).count(Materialized.as("n"));
        return builder;
    }

    private void assertEachCounts(String count, KafkaStreams... apps) {
        for (var app : apps) {
            said.reset();
            stores(app);
            assertThat(text().lines()).containsExactly("store n", "  " + count);
        }
    }

    private String text() {
        return said.toString(StandardCharsets.UTF_8);
    }
}
