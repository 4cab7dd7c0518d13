package brokerfromscratch.testkit.shell;

import static brokerfromscratch.testkit.shell.ShellCommands.cluster;
import static brokerfromscratch.testkit.shell.ShellCommands.produce;
import static brokerfromscratch.testkit.shell.ShellCommands.records;
import static brokerfromscratch.testkit.shell.ShellCommands.topic;
import static brokerfromscratch.testkit.shell.StreamsCommands.stores;
import static brokerfromscratch.testkit.shell.StreamsCommands.streams;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.state.WindowStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
            .count(Materialized.<Object, Long, WindowStore<Bytes, byte[]>>as("open").withRetention(Duration.ofHours(1)))
            .toStream((window, count) -> window.key()).mapValues(count -> count.toString()).to("counts");
        for (int minute = 1; minute <= 4; minute++) {
            produce("alarms", "c" + minute, "too warm", minute * 60_000L);
        }

        streams(builder);

        assertThat(records("unexplained")).as(this::text).extracting(ConsumerRecord::key).containsExactly("c1", "c2", "c3");
        assertThat(records("counts")).as(this::text).extracting(ConsumerRecord::key).containsExactly("c1", "c2", "c3");
    }

    @Test
    @DisplayName("with state only under its first application.id, because it would keep that application's changelog")
    void anotherId() throws Exception {
        builder.stream("in").groupByKey().count(Materialized.as("n"));
        streams(builder);
        produce("in", "to", "1");

        assertThatThrownBy(() -> streams(builder, "application.id=v2"))
            .hasMessageContainingAll("has run as app-1", "new StreamsBuilder", "\"application.id=app-1\"");
        assertThatThrownBy(() -> streams(builder.build())).hasMessageContaining("has run as app-1");

        var again = new StreamsBuilder();
        again.stream("in").groupByKey().count(Materialized.as("n"));
        stores(streams(again, "application.id=v2"));
        assertThat(text()).contains("to = 1").doesNotContain("to = 2");
    }

    private String text() {
        return said.toString(StandardCharsets.UTF_8);
    }
}
