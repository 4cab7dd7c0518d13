package brokerfromscratch.testkit.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The warning about shared stream time")
class SharedJoinTest {
    private static final JoinWindows WINDOW = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(10));

    private final StreamsBuilder builder = new StreamsBuilder();
    private final KStream<String, String> alarms = builder.stream("alarms");
    private final KStream<String, String> doors = builder.stream("doors");

    static List<StreamJoined<String, String, String>> names() {
        var size = Duration.ofMillis(WINDOW.size());
        StreamJoined<String, String, String> unnamed = StreamJoined.with(null, null, null);
        return List.of(unnamed, unnamed.withName("pairs"), unnamed.withStoreName("pairs"),
            unnamed.withThisStoreSupplier(Stores.inMemoryWindowStore("recent", size, size, true)));
    }

    @ParameterizedTest
    @MethodSource("names")
    @DisplayName("applies to a left join of two streams, whatever its names are")
    void left(StreamJoined<String, String, String> names) {
        alarms.leftJoin(doors, String::concat, WINDOW, names);

        assertThat(applies()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("names")
    @DisplayName("applies to an outer join of two streams, whatever its names are")
    void outer(StreamJoined<String, String, String> names) {
        alarms.outerJoin(doors, String::concat, WINDOW, names);

        assertThat(applies()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("names")
    @DisplayName("doesn't apply to an inner join")
    void inner(StreamJoined<String, String, String> names) {
        alarms.join(doors, String::concat, WINDOW, names);

        assertThat(applies()).isFalse();
    }

    @Test
    @DisplayName("doesn't apply to joins with tables")
    void tables() {
        var cargo = builder.<String, String>table("cargo");
        alarms.leftJoin(cargo, String::concat);
        alarms.leftJoin(builder.<String, String>globalTable("ports"), (key, alarm) -> key, String::concat);
        doors.toTable().leftJoin(cargo, String::concat).outerJoin(cargo, String::concat);

        assertThat(applies()).isFalse();
    }

    @Test
    @DisplayName("doesn't apply to processors and stores whose names only resemble those of such a join")
    void similarNames() {
        alarms.filter((key, alarm) -> true, Named.as("my-outer-other-join")).toTable(Materialized.as("my-outer-shared-joins"));
        alarms.join(doors, String::concat, WINDOW, StreamJoined.as("my-left-shared-join"));

        assertThat(applies()).isFalse();
    }

    private boolean applies() {
        return StreamsCommands.hasLeftOrOuterStreamJoin(builder.build().describe());
    }
}
